// Types for the JSDoc comments in ../web. Engine types mirror ../engine/api.go, as
// far as type-checked modules use them.

type Params = Record<string, string>;

interface Setup { protocol?: string; source?: string; params: Params; faults: string }
interface Script { stop: string; for: string; jump?: string; nodes?: number }
interface CheckRequest { setup: Setup; timing: string; properties?: string[] }

interface Param { flag: string; help: string; group: string; kind: string; values?: string[]; lo?: number; hi?: number; default: string; impliesFeature?: boolean }
interface Protocol {
  name: string; title: string; family: string; spec: string; base?: string; fixed: Params;
  params: Param[]; durations: Param[]; faults: { kind: string; name: string; help: string }[];
  defaultFaults: string; enabledFaults: string; properties?: string[]; lease: string; pause?: string; scripted: boolean; unscripted?: string; timing: string;
}
interface Preset { id: string; title: string; text: string; setup: Setup; script: Script; timing?: string }
interface Catalog {
  tool: string; protocols: Protocol[]; presets: Preset[]; lessons: { id: string; title: string }[]; properties: { name: string }[];
  starter: string; textbook: string[]; maxSource: number;
}

interface Step { number: number; name: string; say: string; lane: number; time?: string; fault?: string; changes: string[][] }
interface View {
  first: number; violation: number; steps: Step[]; clients: string[];
  known: { believes: boolean; holds: boolean };
  belief: { believes: boolean; holds: boolean; token: string }[][];
  parties: { name: string; kind: string }[];
  messages: { from: number; to: number; source: number; target: number; lost: boolean; late: boolean }[];
  pauses: { lane: number; from: number; to: number; note: string }[];
}
interface Moment {
  time: string; seconds: number; status: string; says: string; token: string; lowest: string; noLowest?: boolean;
  waiting: number; accepted: number; refused: number; stale: number;
  leases?: { client: string; left: number; whole: number }[];
  queue?: { nodes: QueueNode[]; woken: string[]; total: number };
  quorum?: {
    needed: number; nodes: { name: string; state: string; owner: string; clock: string }[];
    grants: { client: string; keys: number }[]; clients: Validity[];
  };
}
interface QueueNode { name: string; number: string; client: string; orphan: boolean; watches: string; session: string }
interface Validity { client: string; from: number; until: number; passed: boolean }
/** An interval in seconds. from and to are its steps, or -1. */
interface Bar { kind: string; lane: number; track: string; from: number; to: number; start: number; end: number; due?: number; labels: string[] }
interface Write { step: number; client: string; resource: string; token: string; accepted: boolean; stale: boolean; reason: string }
interface Violation { property: string; step: number; says: string; why: string }
interface Run {
  intro: string; reason?: string; view: View; moments: Moment[]; writes: Write[]; violations: Violation[];
  bars?: Bar[]; waits?: Bar[]; jump?: { step: number; says: string };
}

interface Remedy { flags: string; params: Params; faults?: string; title: string; helps: boolean; says: string; edits?: Edit[] }
interface Edit { from: number; to: number; insert: string }
interface Answer { clause: string; except: string; sentences: string[]; exposed: string; risks: string[]; facts: { label: string; texts: string[]; command: boolean }[]; findings: FurtherFinding[] }
interface FurtherFinding { heading: string; sentences: string[]; draw: string; fix: string; verify: string; steps: { number: number; time: string; text: string; fault: string; outcome: string }[] }
interface Check {
  example?: Run;
  shortest?: boolean;
  failures?: Diagnostic[];
  verdict: string; answer: Answer; command: string; remedies: Remedy[]; run?: Run;
  meanings: Params;
  result: {
    limit?: { kind: string };
    states: number; assumptions: string[]; caveats: { kind: string; text: string; fix?: string }[];
    properties: { name: string; verdict: string }[];
    config: { params: Record<string, string | number>; faults: Record<string, number | null>; timing: { durations: Params } };
  };
}
interface Break extends CheckRequest { flags: string; title: string; answer: string }
interface Breaks { breaks: Break[]; tried: number; undecided: number }
interface Tolerances { figures: { label: string; texts: string[] }[]; command: string }
interface Explanation { fault_sets?: { minimal?: { faults: Record<string, number | null> }[] } }
interface Diagnostic { from: number; to: number; line: number; severity: 'error' | 'warning'; message: string }
interface Inspection { diagnostics: Diagnostic[]; protocol?: Protocol; inactive: string[]; jobTime?: string; implied?: Params }
interface Language { name: string; isGeneric?: boolean }
interface Recipe { file: string; for: string; warning?: string }
interface TextFile { name: string; type: string; text: string }

/** The result of each operation. */
interface Results { run: Run; check: Check; breaks: Breaks; tolerances: Tolerances; faults: Explanation; inspect: Inspection; source: TextFile; export: TextFile }
interface Progress { depth: number; states: number }
/** retry is set if the request itself was not at fault. */
interface EngineError extends Error { field?: string; isUnreachable?: boolean; retry?(): void }
interface WindowEventMap { retry: Event; responded: Event; shown: Event }
interface Backend {
  name: string;
  ask<Op extends keyof Results>(op: Op, body: object, options?: { desk?: string; signal?: AbortSignal; onProgress?(p: Progress): void }): Promise<Results[Op]>;
  close(): void;
}
interface Query<T> {
  result?: T; error?: EngineError; progress?: Progress; busy: boolean; cancelled?: boolean;
  /** The result belongs to an earlier request. */
  stale: boolean;
  cancel(): void;
  retry(): void;
}

/** The settings of one tab. The URL fragment holds them. */
interface State {
  tab: string; protocol: string; params: Params; faults: string; properties: string[];
  /** Empty, in the playground, for the model's own. */
  timing: string;
  stop: string; for: string; jump: string; jumps: number; compare: boolean; lesson: string;
  /** Which run to draw: "every" (the shortest counterexample), or "schedule" (unless it misses a violation). */
  show: string;
  /** null selects the outcome of the run. */
  step: number | null;
  /** The playground's text, compressed. */
  source: string;
  /** The id of the draft that this text is, or would become with an edit. */
  draft: string;
  /** The user has asked for the verdict of this text. */
  checked: boolean;
  /** Of the Code tab; empty for the lock's own language and its first file. */
  language: string; file: string; fence: boolean;
  /** The Code tab shows the lock of another tab, and the user has chosen nothing there. A link does not hold it. */
  isBorrowed: boolean;
  /** Of the lease and the job time, those that do nothing for the lock; null if the tab has no controls for them. A link does not hold it. */
  inactive: string[] | null;
  /** The job time of the lock if none is given; empty for any length. A link does not hold it. */
  assumedJob: string;
  /** What else changed with the setting that the user changed last. A link does not hold it. */
  note: { name: string; text: string } | null;
}

/** What every tab gets. push adds an entry to the browser's history. */
interface TabProps { backend: Backend; catalog: Catalog; state: State; onState(state: State, push?: boolean): void; openTab(tab: string, lesson?: string): void }
interface Player { now: number; playing: boolean; goto(step: number | null): void; actions: Record<string, () => void> }
