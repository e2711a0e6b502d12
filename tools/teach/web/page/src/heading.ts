// The page header: the run's name and the menu buttons. In prediction mode it hides anything that reveals an answer.
import { byId, el } from "./dom.ts";
import type { Lesson } from "./lesson.ts";
import type { Run } from "./run.ts";

/** `lesson` is the lesson whose questions are being asked. `hasAny` is whether the page embeds any scenarios. */
export function drawHeading({ opened, recipe, words }: Run, lesson: Lesson | undefined, hasAny: boolean): void {
  const secret = lesson !== undefined;
  const name = lesson?.title ?? opened.name;
  document.title = `${name} – Orrery`;
  byId("name").textContent = name;
  words.write(byId("about"), secret ? "The run stops at each question, and shows the correct answer later." : opened.about || opened.system.about);
  const variants = [...new Set(opened.points.map((point) => point.variant))];
  const called = (variant: string): string => (secret && variant !== "" ? `variant ${variants.indexOf(variant) + 1}` : variant);
  const points = byId<HTMLSelectElement>("point");
  points.hidden = opened.points.length < 2;
  points.replaceChildren(...opened.points.map((point, index) =>
    el("option", { value: index, selected: index === opened.point }, [called(point.variant), point.sweep].filter(Boolean).join(" ") || "default")));
  byId<HTMLInputElement>("seed").value = String(opened.seed);
  byId("mistakes").hidden = secret || opened.mutants.length === 0;
  byId("mistakes").textContent = recipe.mutants.length === 0 ? "Seeded bugs" : `Seeded bugs (${recipe.mutants.length})`;
  byId("catalogue").hidden = secret || !hasAny;
  for (const id of ["seed-field", "open", "save", "save-diagram", "begin-tour"]) byId(id).hidden = secret;
  byId("stop-predicting").hidden = !secret;
}
