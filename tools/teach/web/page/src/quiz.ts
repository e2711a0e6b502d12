// Prediction mode: the run stops at the next question, takes an answer, and stops again where the answer is known.
import type { Moment, Point, Question } from "./contract.ts";
import type { Lesson } from "./lesson.ts";
import type { Run } from "./run.ts";

const askedAt = (question: Question): Point => ({ stop: question.asked_stop, ns: question.asked });

/** One that the run has decided. */
export type Decided = Question & { judged: number; judged_stop: number };

/** A violation may end the run before a question is decided. As on the worksheets, that question is not asked. */
export function decidedIn(run: Run): Decided[] {
  return run.questions.filter((each): each is Decided => each.judged !== undefined && each.right.length > 0);
}

const judgedAt = (question: Decided): Point => ({ stop: question.judged_stop, ns: question.judged });
const order = (a: Point, b: Point): number => a.stop - b.stop || a.ns - b.ns;

/** Whether the question is about the current state rather than the future. */
export function isAboutNow(question: Decided): boolean {
  return order(judgedAt(question), askedAt(question)) <= 0;
}

/** How far a student has come. */
export interface QuizProgress {
  seen: Point & { event: number };
  answers: Map<number, number>;
}

export class Quiz {
  /** The furthest point shown so far. Going back does not reduce it. */
  seen: QuizProgress["seen"];
  /** The chosen option, by question index. */
  private readonly answers: QuizProgress["answers"];

  constructor(readonly run: Run, readonly lesson: Lesson, earlier?: QuizProgress) {
    this.seen = earlier?.seen ?? { stop: -1, ns: 0, event: 0 };
    this.answers = new Map(earlier?.answers);
  }

  get progress(): QuizProgress {
    return { seen: this.seen, answers: this.answers };
  }

  /** Whether the run has been simulated far enough to know its questions. */
  get ready(): boolean {
    return this.run.decided || this.run.complete;
  }

  /** In the order in which they are asked. */
  get questions(): Decided[] {
    return this.ready ? decidedIn(this.run).sort((a, b) => order(askedAt(a), askedAt(b)) || a.index - b.index) : [];
  }

  see({ stop, event }: Moment, ns: number): void {
    if (order({ stop, ns }, this.seen) > 0) this.seen = { stop, ns, event };
  }

  answer(question: Question, option: number): void {
    this.answers.set(question.index, option);
  }

  answerTo(question: Question): number | undefined {
    return this.answers.get(question.index);
  }

  /** The questions that are waiting for an answer. All are asked at the same point. */
  get open(): Decided[] {
    return this.questions.filter((each) => !this.answers.has(each.index) && order(askedAt(each), this.seen) <= 0);
  }

  isTold(question: Decided): boolean {
    return this.answers.has(question.index) && order(judgedAt(question), this.seen) <= 0;
  }

  /** Whether nothing is left to hide. A variant without questions would still reveal the answers for other variants. */
  get over(): boolean {
    const questions = this.questions;
    return questions.length > 0 && questions.every((each) => this.isTold(each));
  }

  /** The point of the next question, or the next that decides one. The start of the run while those are unknown. */
  get halt(): Point | undefined {
    if (!this.ready) return { stop: 0, ns: 0 };
    return this.questions.filter((each) => !this.isTold(each)).map((each) => (this.answers.has(each.index) ? judgedAt(each) : askedAt(each))).sort(order)[0];
  }
}
