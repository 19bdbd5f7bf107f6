// The components that draw a scene. They know no engine.

export { Algorithm, Goals, Table } from "./panels";
export { calm, Player, pace, useBeat } from "./player";
export type * from "./scene";
export { Stage } from "./stage";
export { hue, Term, Value, Words } from "./words";
