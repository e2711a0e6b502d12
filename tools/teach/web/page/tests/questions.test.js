// Answers every question in every variant of every lesson, as a student would. A second core computes the expected
// questions and answers. ALL=1 tests every sweep point instead of the first; LESSONS is a pattern for lesson names.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { launch, open, ownCore } from "./browser.js";

const browser = await launch();
after(() => browser.close());

/** Runs in the page. Returns the file's runs that have questions, each with the text that must not be revealed. */
async function runsOf([file, all]) {
  const { ask, files } = globalThis;
  const runs = [];
  for (let point = 0, points = [{}]; point < points.length; ++point) {
    if (!all && point > 0 && points[point].variant === points[point - 1].variant) continue;
    const opened = await ask({ do: "open", file, text: files[file], point });
    if (opened.error !== undefined) return { error: opened.error };
    points = opened.points;
    const written = JSON.parse((await ask({ do: "text", run: opened.run })).text);
    let progress = { questions: [] };
    while (progress.ending === undefined && progress.questions.filter((each) => "judged" in each).length < opened.questions)
      progress = await ask({ do: "go_on", run: opened.run, events: 2_000 });
    await ask({ do: "close", run: opened.run });
    if (opened.questions > 0) runs.push({ point, variant: points[point].variant, written, header: opened.header, broken: progress.ending?.violation !== undefined,
      questions: progress.questions.filter((each) => "judged" in each) });
  }
  return { runs };
}

/** Runs in the page. Answers each question, alternating wrong and right answers, and returns the problems found. */
async function goThrough([name, { point, variant, written, header, broken, questions }, turn]) {
  const amiss = [];
  const one = (selector) => document.querySelector(selector);
  const all = (selector) => [...document.querySelectorAll(selector)];
  const until = async (what, holds) => {
    for (const end = performance.now() + 300_000; !holds(); await new Promise((resolve) => globalThis.setTimeout(resolve, 10)))
      if (performance.now() > end || one(".trouble") !== null) throw new Error(`${what}: ${one(".trouble")?.textContent ?? "it does not come"}`);
  };
  const state = () => `${one("#digest").textContent} ${one("#clock").textContent} ${one("#cards").textContent}`;
  const skip = async () => {
    const before = state();
    one(".onward button:last-child").click();
    await until("the run goes on", () => state() !== before && one(".quiz, .onward") !== null);
  };
  /** All text on the page, including tooltips and labels, except what the scenario gives to students. */
  const told = () => {
    const copy = one("body").cloneNode(true);
    for (const each of copy.querySelectorAll("script, .asking, .given, #name, #tour, #tip, dialog:not([open]), #menu[hidden]")) each.remove();
    const labels = [...copy.querySelectorAll("*")].flatMap((each) => ["title", "aria-label", "data-explain", "data-explain-focus"].map((key) => each.getAttribute(key) ?? ""));
    return [copy.textContent, ...labels, location.hash].join("\n");
  };
  const inspect = (question) => {
    const fault = (words) => amiss.push(`"${question.question}": ${words}`);
    const text = told();
    const title = written.teach?.title ?? "What will happen?";
    if (one("#name").textContent !== title || document.title !== `${title} – Orrery`) fault(`the title is "${document.title}"`);
    for (const given of [written.teach?.given ?? []].flat()) if (one(".given")?.textContent.includes(given) !== true) fault(`"${given}" is not given`);
    const notes = (written.steps ?? []).map((step) => step.note);
    for (const secret of [written.name, written.about, written.teach?.objective, name, ...notes, ...questions.map((each) => each.explain)])
      if (secret?.length > 12 && text.includes(secret)) fault(`the page says "${secret}"`);
    if (variant !== "" && all("#point option").some((option) => option.textContent.split(" ")[0] === variant)) fault("the variant is named");
    if (one(".card.broken, .card.held, .card.right, .card.wrong, .card.why, .claims, .tick.violation, .tick.note") !== null) fault("a verdict is shown");
    if (!one("#ask-why").disabled || all("#save, #save-diagram, #mistakes, #catalogue").some((each) => !each.hidden)) fault("a button leads to the answer");
    const [now, end] = ["aria-valuenow", "aria-valuemax"].map((key) => Number(one(".band").getAttribute(key)));
    if (now !== question.asked) fault(`it is asked at ${now} ns instead of ${question.asked}`);
    if (all(".band .span").some((span) => Number(span.getAttribute("x")) + Number(span.getAttribute("width")) > (1000 * now) / end + 1)) fault("the band shows what comes");
    if (question.judged > question.asked || question.judged_stop > question.asked_stop) return;
    if (one(".node.active, .node.contending, .span.active, .span.contending, .life.active, .life.contending, .settled, .standing, .ring") !== null)
      fault("the picture shows what is so now");
    const below = all(".node .role").map((each) => each.textContent).join(" ").split(/[ ,]+/);
    if (header.roles.some((role) => below.includes(role.name))) fault("a role is named");
    const { answer, options } = written.ask[question.index];
    const looksAt = JSON.stringify([answer, options.map((option) => option.if)]);
    if (header.rank !== undefined && looksAt.includes(`.${header.rank.field}`) && new RegExp(`\\b${header.rank.letter}\\d`).test(text)) fault(`a ${header.rank.field} is shown`);
  };

  const unclear = questions.filter((each) => each.right.length !== 1);
  if (unclear.length > 0) return unclear.map((each) => `"${each.question}": ${each.right.length} options are right`);
  const band = one(".band");
  location.hash = `#scenario=${name}&point=${point}&ask&end`;
  await until("it opens", () => one(".band") !== band && one(".quiz, .onward, .unasked") !== null);
  // If a bug ends the run early, questions that are still undecided are not asked.
  if (questions.length < written.ask.length && !broken) amiss.push(`${written.ask.length - questions.length} of its questions are never decided`);
  if (questions.length === 0) return one(".unasked") === null ? ["it asks what it can't decide"] : amiss;
  const inOrder = [...questions].sort((a, b) => a.asked_stop - b.asked_stop || a.asked - b.asked || a.index - b.index);
  const chosen = [];
  for (const question of inOrder) {
    while (one(".asking") === null) await skip();
    await until("the address hides the name", () => location.hash.startsWith("#lesson="));
    await until("the lanes are drawn", () => one(".lanes .now") !== null && one("#lanes").getAttribute("aria-busy") === "false");
    const options = all(".asking .choices button");
    if (one(".asking .question").textContent !== question.question) return [`"${one(".asking .question").textContent}" is asked instead of "${question.question}"`];
    if (JSON.stringify(options.map((each) => each.textContent)) !== JSON.stringify(question.options)) amiss.push(`"${question.question}": other options`);
    if (options.some((each) => each.offsetHeight === 0 || each.disabled)) amiss.push(`"${question.question}": an option can't be chosen`);
    inspect(question);
    chosen.push((question.right[0] + ((turn + chosen.length) % 2)) % options.length);
    options[chosen.at(-1)].click();
  }
  while (one(".score") === null) await skip();
  const cards = all(".card.quiz").reverse();
  inOrder.forEach((question, place) => {
    const card = cards[place];
    const fits = card?.classList.contains(chosen[place] === question.right[0] ? "right" : "wrong") &&
      card.querySelector(".answer").textContent === question.options[question.right[0]] && card.textContent.includes(question.explain);
    if (!fits) amiss.push(`"${question.question}": in the end it says "${card?.textContent}"`);
  });
  if (one("#name").textContent !== written.name) amiss.push("in the end it does not have its name");
  return amiss;
}

test("every question of every lesson is asked, is not given away, and is told later", { timeout: 3_600_000 }, async () => {
  const { tab, troubles, close } = await open(browser, "", { viewport: { width: 1000, height: 640 }, reducedMotion: "reduce" });
  await ownCore(tab);
  const files = await tab.evaluate(() => Object.keys(globalThis.files).filter((file) => /"ask[.+"]|"extends"/.test(globalThis.files[file])));
  const wanted = new RegExp(process.env.LESSONS ?? "");
  const amiss = [];
  const count = { lessons: 0, runs: 0, questions: 0, cut: 0 };
  for (const file of files.filter((each) => wanted.test(each) && !/^scenarios\/(applications|guests|libraries|programs)\//.test(each))) {
    const name = file.slice("scenarios/".length, -".json".length);
    const { runs, error } = await tab.evaluate(runsOf, [file, process.env.ALL === "1"]);
    assert.equal(error, undefined);
    count.lessons += Math.min(1, runs.length);
    for (const run of runs) {
      const found = await tab.evaluate(goThrough, [name, run, count.runs++]).catch((failure) => [failure.message.split("\n")[0]]);
      amiss.push(...found.map((each) => `${name}#${run.variant}: ${each}`));
      if (found.length > 0) console.log(amiss.slice(-found.length).join("\n"));
      count.cut += run.written.ask.length - run.questions.length;
      count.questions += run.questions.length;
    }
  }
  console.log(`${count.questions} questions in ${count.runs} runs of ${count.lessons} lessons; ${count.cut} more are not asked, since a promise breaks first; ${amiss.length} amiss`);
  assert.deepEqual([...amiss, ...troubles], []);
  assert.ok(count.lessons > (process.env.LESSONS === undefined ? 90 : 0));
  await close();
});
