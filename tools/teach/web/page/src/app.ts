// The application: opens runs, follows the player and connects the components. It has no algorithm-specific code.
import * as address from "./address.ts";
import { Band } from "./band.ts";
import { closeBugCard, findBug, showBugFound } from "./bugs.ts";
import { card, changeCard, endingCard, offerCard, unfinishedCard, violationBy } from "./cards.ts";
import { showCatalogue } from "./catalogue.ts";
import type { About, Action, Mark, Moment } from "./contract.ts";
import { Controls } from "./controls.ts";
import type { Core, Recipe } from "./core.ts";
import { chooseMistakes, showState } from "./dialogs.ts";
import { compared, firstDifference, type Comparison } from "./difference.ts";
import { byId, el, ignoreRepeats, onClick, refill, reveal } from "./dom.ts";
import { saveDiagram } from "./diagram.ts";
import { listenForFiles, saveFile } from "./files.ts";
import { clock, duration, time } from "./format.ts";
import { drawHeading } from "./heading.ts";
import { Inquiry } from "./inquiry.ts";
import { Lanes } from "./lanes.ts";
import { lessonOf } from "./lesson.ts";
import { codeOf, nameOf, pathOf, type Library } from "./library.ts";
import { copyLink } from "./link.ts";
import { closeMenu, lockedMenu, messageMenu, nodeMenu, wordsFor, type MenuEvents } from "./menu.ts";
import { opening } from "./opening.ts";
import { claimsPanel, drawPanels } from "./panels.ts";
import { Player } from "./player.ts";
import { decidedIn, Quiz, type Decided, type QuizProgress } from "./quiz.ts";
import { quizCards } from "./quiz_cards.ts";
import { Run } from "./run.ts";
import { hintFor, taskAt, type Show } from "./shows.ts";
import { Stage } from "./stage.ts";
import { hideTip, listenForTips } from "./tips.ts";
import { Tour } from "./tour.ts";
import { clearTrouble, showTrouble } from "./trouble.ts";
import { Veil } from "./veil.ts";

/** The run that this one is compared with: the run before a change, or another variant. */
interface Other {
  run: Run;
  stage: Stage;
  caption: string;
  /** The two runs are identical up to this time. */
  since: number;
  comparison: Comparison;
}

const nowhere: address.Address = { point: 0, mutants: [], changes: [], ask: false };

export class App {
  private place = nowhere;
  private run: Run | undefined;
  private other: Other | undefined;
  private beside = false;
  private stage: Stage | undefined;
  private band: Band | undefined;
  private lanes: Lanes | undefined;
  private hint: { show: Show | undefined; event: number | undefined } = { show: undefined, event: undefined };
  private drawing = false;
  /** Counts requests to open a run. If several overlap, only the last one is shown. */
  private wanted = 0;
  /** The time at which playback stops to show the effect of a change, or undefined. */
  private goal: number | undefined;
  /** Whether the core has received the shipped scenarios. */
  private told = false;
  private quiz: Quiz | undefined;
  private readonly player = new Player({
    moved: (moment) => this.moved(moment),
    passed: (now) => this.passed(now),
    limit: (from, to) => this.limit(from, to),
    bar: () => this.quiz?.halt,
    failed: showTrouble,
  });
  private readonly tour = new Tour(this.player, {
    open: (text) => this.open({ ...nowhere, text }),
    ask: (about) => this.ask(about),
    changed: () => this.drawCaption(),
  });
  private readonly inquiry = new Inquiry(this.player, {
    changed: () => void this.drawLanes(),
    openCounterexample: ({ text, event }) => void this.open({ ...nowhere, text, at: { event } }),
  });
  private readonly controls = new Controls(this.player, {
    toggle: () => { closeMenu(); this.seek(false); this.player.play(!this.player.playing); this.passed(this.player.now); },
    end: () => void this.player.go({ ns: Math.round(this.limit(this.player.now, this.run?.reached ?? 0)) }),
    chapters: () => this.chapters(),
    arrow: (by) => this.tour.step(by),
  });
  private readonly menu: MenuEvents = {
    act: (action) => void this.act(action),
    // In a timed run, a timer can fire immediately only if the node's clock jumps to its deadline.
    end: (node, timer) => void this.act(this.run?.opened.stepwise === true ? { fire: timer.fire }
      : { clock_jump: node, clock: "monotonic", by: duration(timer.due - Math.floor(this.player.now)) }),
    why: (about) => this.ask(about),
    inspect: (node) => void this.inspect(node),
  };

  constructor(private readonly core: Core, private readonly library: Library,
    private readonly given: { file: string; text: string; point?: number } | undefined) {
    this.listen();
  }

  /** Opens what the URL specifies. The default is the embedded scenario, or else an election. */
  async start(hash = location.hash): Promise<void> {
    const progress = address.progressAt(hash);
    const hasDefault = this.given !== undefined || this.library.hasAny;
    try {
      const place = await address.read(hash);
      if (place.scenario === undefined && place.lesson === undefined && place.text === undefined) {
        if (!hasDefault) return showTrouble("This page opens only the runs that lessons link to.");
        if (this.given === undefined) {
          place.scenario = opening.scenario;
          place.at ??= { ns: opening.ns };
        } else {
          place.text = this.given.text;
          place.point ||= this.given.point ?? 0;
        }
      }
      const opened = this.load(place, false, progress);
      if (hash === "" && this.given === undefined) this.tour.greet();
      const run = await opened;
      // In prediction mode, the time at which the run ends is hidden.
      if (run?.ending !== undefined && this.quiz === undefined) address.checkPosition(place, { event: run.event, ns: run.reached });
    } catch (error) {
      const isEmpty = this.run === undefined && hasDefault && hash !== "";
      showTrouble(hash !== "" && error instanceof Error ? address.ofLink(error) : error, isEmpty ? () => void this.start("") : undefined);
    }
  }

  private async sendFiles(): Promise<void> {
    if (this.told) return;
    this.told = true;
    void this.core.files(await this.library.texts());
  }

  private async recipe(place: address.Address): Promise<Recipe> {
    const text = place.scenario === undefined ? (place.text ?? "") : await this.library.textOf(place.scenario);
    if (text.includes('"extends"')) await this.sendFiles();
    return {
      file: place.scenario === undefined ? (place.file ?? this.given?.file ?? "scenario.json") : pathOf(place.scenario), text,
      point: place.point, ...(place.seed === undefined ? {} : { seed: place.seed }), mutants: place.mutants, changes: place.changes,
    };
  }

  private async openRun(place: address.Address): Promise<Run> {
    const recipe = await this.recipe(place);
    return new Run(this.core, recipe, await this.core.open(recipe));
  }

  /** As load(), but shows an error instead of rejecting. */
  private open(place: address.Address, keep = false): Promise<Run | undefined> {
    return this.load(place, keep).catch((error: unknown) => void showTrouble(error));
  }

  /** `keep` retains the current run for comparison. Resolves to undefined if a newer request has replaced this one. */
  private async load({ lesson, ...place }: address.Address, keep: boolean, progress?: QuizProgress): Promise<Run | undefined> {
    const wanted = ++this.wanted;
    this.player.play(false);
    this.tour.end();
    closeMenu();
    closeBugCard();
    try {
      if (lesson !== undefined) place.scenario = this.library.nameWithCode(lesson);
      const run = await this.openRun(place);
      const quiz = place.ask && run.opened.questions > 0 ? new Quiz(run, lessonOf(await this.core.text(run.id)), progress) : undefined;
      if (wanted !== this.wanted) return void run.close();
      const old = this.run;
      void this.other?.run.close();
      this.other = undefined;
      this.run = run;
      this.place = place;
      if (!keep) this.beside = false;
      this.seek(false);
      this.hint = { show: hintFor(place), event: undefined };
      this.quiz = quiz;
      if (keep && old !== undefined) this.hold(old, address.beforeChange(place) === undefined ? this.caption(old) : "Original run");
      else void old?.close();
      this.player.watch(run);
      this.lay(run);
      const taken = this.take(run, place.at);
      // Showing another run side by side would reveal the answers.
      if (!keep && quiz === undefined) await this.openOther(place, run, wanted);
      await taken;
      this.compare();
      return wanted === this.wanted ? run : undefined;
    } catch (error) {
      if (wanted === this.wanted) throw error;
      return undefined;
    }
  }

  /** Opens the second run if the URL asks for two: with and without a change, or two variants. */
  private async openOther(place: address.Address, { opened }: Run, wanted: number): Promise<void> {
    if ((place.beside ?? 0) >= opened.points.length) throw new Error(`"beside" is ${place.beside}, but the last variant is ${opened.points.length - 1}.`);
    const before = address.beforeChange(place) ?? (place.beside === undefined ? undefined : { ...place, point: place.beside });
    if (before === undefined) return;
    const run = await this.openRun(before);
    if (wanted !== this.wanted) return void run.close();
    this.hold(run, place.changes.length > 0 ? "Original run" : this.caption(run));
    this.beside = place.beside !== undefined;
    this.layStages();
    await run.take(() => undefined);
    await this.showOther();
  }

  private hold(run: Run, caption: string): void {
    this.other = { run, stage: new Stage(run.header, { explain: (node) => run.words.node(node) }), caption, since: this.place.changes.at(-1)?.at ?? -1, comparison: {} };
  }

  private compare(): void {
    const [run, other] = [this.run, this.other];
    if (run === undefined || other === undefined || !run.complete || !other.run.complete) return;
    const difference = firstDifference(run, other.run, other.since);
    // When comparing two variants, show only the differences, if there are any.
    other.comparison = this.place.changes.length === 0 && difference !== undefined ? { difference } : compared(run, other.run, other.since);
    this.drawSide();
    if (this.goal === undefined) return;
    const first = other.comparison.agreement?.ns ?? other.comparison.difference?.ns ?? Infinity;
    if (first > this.player.now) return this.seek(true);
    // Playback passed the difference before it was known.
    this.goal = first;
    this.player.play(false);
    void this.player.go({ ns: first });
  }

  private async take(run: Run, at: address.Address["at"]): Promise<void> {
    let shown = false;
    let preparing = this.quiz !== undefined;
    const there = (): boolean => at === undefined || run.complete || (this.quiz !== undefined ? this.quiz.ready :
      ("ns" in at && run.reached > at.ns) || ("event" in at && run.event > at.event) || ("stop" in at && run.stops > at.stop));
    await run.take(() => {
      if (run !== this.run) return;
      this.drawBand();
      if (preparing && this.player.moment !== undefined && this.player.shows(run)) this.moved(this.player.moment);
      preparing = this.quiz?.ready === false;
      if (shown || !there()) return;
      shown = true;
      void this.player.go(at ?? { stop: 0 });
    }, this.quiz !== undefined);
    if (run !== this.run) return this.compare();
    this.controls.offerChapters();
    this.drawBand();
    this.drawSide();
  }

  /** Builds the parts of the page that last as long as the run. */
  private lay(run: Run): void {
    const { header } = run;
    hideTip();
    clearTrouble();
    this.drawHeading();
    // Text about the previous run may reveal an answer.
    if (this.quiz !== undefined) for (const id of ["cards", "panels", "claims", "hint", "sentence"]) byId(id).replaceChildren();
    this.band = new Band(header, (ns) => { this.player.play(false); void this.player.go({ ns: Math.round(this.limit(this.player.now, Math.min(ns, run.reached))) }); });
    byId("band").replaceChildren(this.band.element);
    this.lanes = new Lanes(header, (message) => this.ask({ message }));
    byId("lanes").replaceChildren(this.lanes.element);
    this.inquiry.close();
    this.layStages();
  }

  private drawHeading(): void {
    if (this.run !== undefined) drawHeading(this.run, this.veil() === undefined ? undefined : this.quiz?.lesson, this.library.hasAny);
    this.controls.offerChapters();
  }

  /** What is hidden from a user who is answering questions, or undefined if nothing is. */
  private veil(): Veil | undefined {
    return this.quiz === undefined || this.quiz.over ? undefined : new Veil(this.quiz);
  }

  /** The player's current state without the hidden parts, or undefined if this run has none yet. */
  private moment(): Moment | undefined {
    const moment = this.player.shows(this.run) ? this.player.moment : undefined;
    return moment && (this.veil()?.moment(moment) ?? moment);
  }

  private makeStage({ header, words }: Run, wide: boolean): Stage {
    const menu = (at: Element, name: string, open: (moment: Moment) => void): void => {
      this.player.play(false);
      const moment = this.moment();
      if (this.veil()?.asking === true) lockedMenu(at, name);
      else if (moment !== undefined) open(moment);
    };
    return new Stage(header, {
      explain: (node) => words.node(node),
      onNode: (node, at) => menu(at, header.nodes[node]?.name ?? "", (moment) => nodeMenu(at, header, moment, this.player.now, node, this.menu)),
      onMessage: (message, at) => menu(at, message.type, () => messageMenu(at, header, this.player.now, message, this.menu)),
    }, wide, this.place.changes.at(-1)?.at);
  }

  /** The run's variant. */
  private caption(run = this.run): string {
    return run?.opened.points[run.opened.point]?.variant ?? "";
  }

  private layStages(): void {
    const other = this.beside ? this.other : undefined;
    document.body.classList.toggle("both", other !== undefined);
    if (this.run !== undefined) this.stage = this.makeStage(this.run, other === undefined && window.innerWidth > 900);
    const moment = this.moment();
    if (moment !== undefined) this.stage?.show(moment, this.player.now);
    const own = this.place.changes.length > 0 ? "With your change" : this.caption();
    byId("stages").replaceChildren(...[
      other === undefined ? undefined : el("figure", {}, el("figcaption", {}, other.caption), other.stage.element),
      this.stage === undefined ? undefined : el("figure", {}, other !== undefined && el("figcaption", {}, own), this.stage.element),
    ].filter((each) => each !== undefined));
  }

  /** Playback must stop at an unanswered question, a property violation, or the effect of a change. */
  private limit(from: number, to: number): number {
    const asked = this.quiz?.halt?.ns ?? Infinity;
    const stops = [this.run?.ending?.violation?.ns, this.goal];
    return Math.min(to, asked, ...stops.map((ns) => (ns !== undefined && from < ns ? ns : Infinity)));
  }

  private moved(moment: Moment): void {
    const [quiz, halt] = [this.quiz, this.quiz?.halt];
    quiz?.see(moment, this.player.now);
    const halted = halt !== undefined && moment.stop >= halt.stop && this.player.now >= halt.ns;
    if (halted) {
      this.player.play(false);
      hideTip();
      closeMenu();
      this.inquiry.close();
      this.lanes?.element.replaceChildren();  // the lanes are redrawn last
      this.drawHeading();
    }
    this.hint.event ??= moment.event;
    this.stage?.show(this.moment() ?? moment, this.player.now);
    if (!this.player.playing) this.drawSide();
    this.passed(this.player.now);
    if (halted) reveal(document.querySelector(".card.quiz"));
    if (this.goal !== undefined && this.player.now >= this.goal) {
      this.seek(false);
      reveal(document.querySelector(".card.change"));
    }
    if (this.beside) void this.showOther();
  }

  private async showOther(): Promise<void> {
    const [other, now] = [this.other, this.player.now];
    if (other === undefined) return;
    other.stage.show(await this.core.moment(other.run.id, { ns: Math.round(now) }), now);
  }

  private passed(now: number): void {
    if (this.player.moment !== undefined && this.player.shows(this.run)) this.quiz?.see(this.player.moment, now);
    this.stage?.move(now);
    if (this.beside) this.other?.stage.move(now);
    this.band?.point(now);
    byId("clock").textContent = clock(now);
    byId("play").textContent = this.player.playing ? "❚❚" : "▶︎";
    byId("play").setAttribute("aria-label", this.player.playing ? "Pause" : "Play");
    if (this.quiz !== undefined) this.drawBand();
    if (this.player.playing) this.drawCaption();
    else this.drawSide();
    const moment = this.moment();
    if (this.run !== undefined && moment !== undefined) drawPanels(this.run, moment, now);
    void this.drawLanes();
  }

  /** While questions are unanswered, the part of the run that has not been shown stays dark. */
  private drawBand(): void {
    const [run, veil] = [this.run, this.veil()];
    if (run === undefined) return;
    if (veil === undefined) return this.band?.draw(run.marks, run.reached, run.end);
    // Showing that the run ends early would reveal a violation.
    this.band?.draw(veil.marks(), this.quiz?.seen.ns ?? 0, run.opened.stepwise ? run.end : Math.max(run.end, run.header.duration_ns));
  }

  private async drawLanes(): Promise<void> {
    const [run, moment] = [this.run, this.player.moment];
    if (this.drawing || run === undefined || moment === undefined || !this.player.shows(run)) return;
    this.drawing = true;
    byId("lanes").setAttribute("aria-busy", "true");
    try {
      const span = Number(byId<HTMLSelectElement>("span").value) * 1e6;
      const now = this.player.now;
      const stretch = await this.core.stretch(run.id, now - span, now);
      const veil = this.veil();
      if (run === this.run) this.lanes?.draw(moment, now, span, veil?.stretch(stretch, moment) ?? stretch, veil?.marks(moment.event) ?? run.marks, this.inquiry.why);
    } finally {
      this.drawing = false;
      byId("lanes").setAttribute("aria-busy", "false");
    }
    if (!this.player.playing && this.player.moment !== moment) void this.drawLanes();
  }

  /** Shows the latest event and the available actions below the diagram. */
  private drawCaption(): void {
    const [run, moment, veil] = [this.run, this.moment(), this.veil()];
    if (run === undefined || moment === undefined) return;
    byId<HTMLButtonElement>("ask-why").disabled = veil?.asking === true;
    byId("ask-futures").hidden = veil !== undefined;
    const sentence = byId("sentence");
    // Screen readers announce each manual step, but not every event during playback.
    sentence.setAttribute("aria-live", this.player.playing ? "off" : "polite");
    run.words.write(sentence, moment.sentence ?? "All nodes have started.");
    const { show, event } = this.hint;
    const special = veil !== undefined ? undefined : show !== undefined && moment.event === event ? show : taskAt(this.place, run.header, moment);
    const hint = byId("hint");
    const chapter = this.chapters().filter((mark) => mark.event <= moment.event).at(-1)?.text;
    const untouched = this.place.changes.length === 0 && veil === undefined;
    hint.textContent = special?.hint ?? chapter ?? (untouched ? "Click a node or a message to inject a fault. You can undo every change." : "");
    hint.classList.toggle("special", (special?.hint ?? chapter) !== undefined);
    this.stage?.point(this.tour.on ? this.tour.node : special?.node);
  }

  private drawSide(): void {
    const [run, moment, quiz] = [this.run, this.moment(), this.quiz];
    if (run === undefined || moment === undefined) return;
    this.drawCaption();
    const ending = this.veil() === undefined ? run.ending : undefined;
    refill(byId("cards"), [
      endingCard(ending, moment, (about) => this.ask(about), this.place.mutants.length > 0 ? () => void this.showBug() : undefined),
      ...(quiz === undefined ? [] : quizCards(quiz, run.words, { answer: (question, option) => this.answer(question, option), goOn: (watching) => this.goOn(watching) })),
      this.change(), this.offer(run), this.rest(run, moment),
    ]);
    refill(byId("claims"), [ending !== undefined && moment.next === undefined ? card("", claimsPanel(ending)) : undefined]);
    byId("digest").textContent = `event ${moment.event} · ${moment.digest}`;
    this.place.at = { event: moment.event };
    const { text, ...rest } = this.publicPlace();
    // The embedded scenario need not appear in the URL.
    void address.remember(text === undefined || text === this.given?.text ? rest : { ...rest, text }, quiz?.progress);
  }

  /** The current address, in a form that is safe to show in the URL. */
  private publicPlace(): address.Address {
    const { scenario } = this.place;
    return scenario === undefined || this.veil() === undefined ? this.place : { ...this.place, lesson: codeOf(scenario) };
  }

  private offer(run: Run): HTMLElement | undefined {
    const questions = run.decided ? decidedIn(run).length : run.opened.questions;
    if (questions === 0 || this.quiz !== undefined || this.place.changes.length > 0 || this.other !== undefined) return undefined;
    return offerCard(questions, () => void this.open(address.forQuestions(this.place)));
  }

  private answer(question: Decided, option: number): void {
    const [quiz, moment] = [this.quiz, this.player.moment];
    if (quiz === undefined || moment === undefined) return;
    quiz.answer(question, option);
    this.drawHeading();
    this.moved(moment);
    if (quiz.open.length === 0 && !quiz.isTold(question)) this.goOn(true);
  }

  /** Advances to the next question or to the event that decides one, within a few seconds at any distance. */
  private goOn(watching: boolean): void {
    const halt = this.quiz?.halt;
    if (halt === undefined) return;
    this.player.travel(halt, watching ? 4_000 : 0);
    if (watching) reveal(byId("stages"));
  }

  /** A long run that is suspended must not look as if it had ended. */
  private rest(run: Run, moment: Moment): HTMLElement | undefined {
    if (!run.cut || moment.next !== undefined) return undefined;
    const goOn = async (): Promise<void> => {
      run.extend();
      byId("cards").replaceChildren();
      await run.take(() => { if (run === this.run) this.drawBand(); });
      if (run === this.run) await this.player.go({ stop: moment.stop });
    };
    return unfinishedCard(run.stops, () => void goOn());
  }

  /** If `on`, fast-forwards to the first effect of a change and stops there, or to the end if it has none. */
  private seek(on: boolean): void {
    const seconds = 5;
    const now = this.player.now;
    const { agreement, difference } = this.other?.comparison ?? {};
    const known = this.run?.complete === true && this.other?.run.complete === true;
    this.goal = on ? ([agreement?.ns, difference?.ns].find((ns) => ns !== undefined && ns > now) ?? (known ? this.run?.reached : Infinity)) : undefined;
    this.player.least = this.goal !== undefined && this.goal < Infinity ? (this.goal - now) / (seconds * 1000) : 0;
  }

  private change(): HTMLElement | undefined {
    const [other, change] = [this.other, this.place.changes.at(-1)];
    if (change === undefined && other === undefined) return undefined;
    const title = change === undefined ? "Two variants" : el("span", {}, `What if: ${wordsFor(change.action)}`, el("small", {}, ` at ${time(change.at)}`));
    const names = change === undefined ? { before: other?.caption ?? "", now: this.caption() } : { before: "Before", now: "Now" };
    return changeCard(title, names, other?.comparison ?? {}, this.player.now, this.beside, {
      see: () => { this.seek(true); this.player.play(true); },
      show: (ns) => void this.player.go({ ns }),
      ask: (about) => this.ask(about),
      beside: () => {
        this.beside = !this.beside && this.other !== undefined;
        this.layStages();
        void this.showOther();
        this.drawSide();
        if (this.beside) reveal(byId("stages"), "start");
      },
      ...(change === undefined ? {} : { undo: () => {
        void this.open({ ...this.place, changes: this.place.changes.slice(0, -1), at: { ns: change.at } });
      } }),
    });
  }

  /** Applies a user's action. This branches the run, so later changes are discarded. */
  private async act(action: Action): Promise<void> {
    const [run, moment] = [this.run, this.player.moment];
    if (run === undefined || moment === undefined) return;
    const at = Math.floor(this.player.now);
    const changes = [...this.place.changes.filter((each) => each.at <= at && each.steps <= moment.steps), { at, steps: moment.steps, action }];
    // An event that is taken out of order happens next, even if it was scheduled for later.
    const next = run.opened.stepwise || "deliver" in action || "fire" in action;
    await this.open({ ...address.alone(this.place), changes, ask: false, at: next ? { stop: moment.stop + 1 } : { ns: at } }, true);
    // The clicked node is redrawn, so move the focus to the card, which has the next actions.
    const button = byId("cards").querySelector<HTMLElement>(".change button");
    button?.focus({ preventScroll: true });
    reveal(button?.closest(".card"));
  }

  private ask(about: About): void {
    if (this.run !== undefined && this.veil()?.asking !== true) void this.inquiry.explain(this.run, about);
  }

  private async enableBugs(mutants: string[]): Promise<void> {
    const run = await this.open({ ...this.place, mutants, changes: [], ask: false, at: { event: 0 } });
    if (run !== undefined && mutants.length > 0) await this.showBug();
  }

  /** Goes to the end of a run in which the enabled seeded bugs show. */
  private async showBug(): Promise<void> {
    const run = this.run;
    if (run === undefined) return;
    await this.sendFiles();
    const found = await findBug(run);
    if (found === undefined) return;
    const { file, ...rest } = found;
    const base = file === undefined ? { ...address.alone(this.place), changes: [], ask: false } : { ...nowhere, scenario: nameOf(file) };
    const shown = await this.open({ ...base, ...rest, at: { end: true } });
    if (shown !== undefined && (file !== undefined || found.seed !== undefined)) showBugFound(run, shown);
  }

  private async inspect(node: number): Promise<void> {
    const [run, moment] = [this.run, this.player.moment];
    if (run === undefined || moment === undefined) return;
    const { name, ...state } = await this.core.node(run.id, moment.stop, node);
    showState(`${String(name)} at ${time(moment.ns)}`, state);
  }

  private async save(form: "scenario" | "diagram"): Promise<void> {
    const run = this.run;
    if (run === undefined) return;
    const name = (this.place.scenario ?? run.opened.name).replace(/.*\//, "").replaceAll(" ", "-").toLowerCase();
    const text = await this.core.saved(run.id);
    return form === "scenario" ? saveFile(`${name}.json`, text) : saveDiagram(name, text);
  }

  /** Between two events, the link needs the time to identify the position. */
  private async link(): Promise<void> {
    const moment = this.moment();
    if (moment === undefined) return;
    this.player.play(false);
    const ns = Math.floor(this.player.now);
    await copyLink(await address.write({ ...this.publicPlace(), at: ns > moment.ns ? { ns } : { event: moment.event } }));
  }

  /** The scenario's notes, each of which is a heading for the events that follow. */
  private chapters(): Mark[] {
    return this.veil() === undefined ? (this.run?.marks.filter((mark) => mark.kind === "note") ?? []) : [];
  }

  private listen(): void {
    onClick("ask-why", () => {
      const moment = this.moment();
      if (moment !== undefined) this.ask(this.veil() === undefined && violationBy(this.run?.ending, moment) ? { violation: true } : { event: moment.event });
    });
    onClick("ask-futures", () => { if (this.run !== undefined) void this.inquiry.modelCheck(this.run, this.moment()?.stop ?? 0); });
    onClick("catalogue", () => void this.library.offered().then((texts) => showCatalogue(texts, (place) => void this.open({ ...nowhere, ...place }))));
    onClick("mistakes", () => chooseMistakes(this.run?.opened.mutants ?? [], this.place.mutants, (mutants) => void this.enableBugs(mutants)));
    byId("catalogue").hidden = !this.library.hasAny;
    onClick("save", () => void this.save("scenario"));
    onClick("save-diagram", () => this.save("diagram").catch(showTrouble));
    onClick("link", () => void this.link());
    onClick("begin-tour", () => this.tour.begin().catch(showTrouble));
    onClick("stop-predicting", () => void this.open({ ...this.place, ask: false }));
    listenForFiles((file, text) => void this.open({ ...nowhere, file, text }), showTrouble);
    listenForTips();
    ignoreRepeats(byId("cards"));
    const seed = byId<HTMLInputElement>("seed");
    seed.addEventListener("change", () => {
      if (seed.reportValidity()) void this.open({ ...this.place, seed: Number(seed.value), changes: [], ask: false, at: { event: 0 } });
    });
    byId("point").addEventListener("change", () => {
      const place = { ...address.alone(this.place), point: Number(byId<HTMLSelectElement>("point").value), changes: [] };
      void (this.quiz === undefined ? this.open({ ...place, at: { ns: Math.floor(this.player.now) } }, true) : this.open(address.forQuestions(place)));
    });
    byId("span").addEventListener("change", () => void this.drawLanes());
    window.addEventListener("hashchange", (event) => void this.start(new URL(event.newURL).hash));
    document.addEventListener("pointerdown", (event) => {
      if (event.target instanceof Node && !byId("menu").contains(event.target)) closeMenu();
    });
  }
}
