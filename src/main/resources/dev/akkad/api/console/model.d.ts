// What GET /api/now sends, and what live.js keeps of it. Times are milliseconds of the serving member's clock.
export type Severity = 'good' | 'warning' | 'failing';

export interface Finding {
  kind: string;
  severity: Severity;
  title: string;
  headline: string;
  since: number;
  because: string[];
  advice: { text: string; commands: string[] }[];
  members: string[];
}

/** A member's last report, however old. */
export interface Report {
  age: number;
  role: string;
  term: number;
  leader: string;
  commit: number;
  last: number;
  terms: number[];
  hears: string[];
  size: number;
  quota: number;
  syncMicros: number;
  mailbox: number;
  page: string;
  version?: string;
  priority?: number;
  reads?: number;
  watchers?: number;
  uptime?: number;
  calls?: number;
  errors?: number;
  medianMicros?: number;
  p99Micros?: number;
  keys?: number;
  live?: number;
}

export interface Member {
  id: string;
  name: string;
  voter: boolean;
  heard: boolean;
  heardAt?: number;
  /** Its release sends no reports. */
  tooOld?: boolean;
  /** Its report is of the last two rounds. */
  fresh: boolean;
  roundTripMicros?: number;
  behind: number;
  report?: Report;
}

export type Urls = Record<string, { client: string[]; peer: string[] } | undefined>;

/** Requests and errors per second, then in microseconds the mean latency, disk sync, median and p99. */
export type Load = (number | null)[];

export interface Sample {
  at: number;
  leader: string;
  term: number;
  revision: number;
  health: Severity | 'starting';
  size: number;
  live: number;
  loads: Map<string, Load>;
}

export interface ClusterEvent {
  at: number;
  text: string;
  kind: string;
}

export interface Line {
  at: number;
  self: string;
  cluster: string;
  /** The same as the header Akkad-Cluster. */
  identity: string;
  verdict: Finding;
  findings: Finding[];
  members: Member[];
  /** By member ID. Sent first, and when it changes. */
  urls?: Urls;
  samples: [number, string, number, number, Sample['health'], number, number, Record<string, Load>][];
  events: [number, string, string][];
  first?: boolean;
  lab?: boolean;
  user?: string;
  restriction?: string;
}

export type Frame = Pick<Line, 'at' | 'members'>;

export interface Startup {
  title: 'Starting' | 'Waiting';
  text: string;
  applied: number;
  target: number;
  advice: string;
}

export interface Disconnection {
  status?: number;
  text?: string;
  /** Seconds until the next attempt. */
  wait?: number;
}

export interface Live {
  now?: Line;
  urls: Urls;
  /** Since the page was opened. */
  frames: Frame[];
  samples: Sample[];
  events: ClusterEvent[];
  lab?: boolean;
  user?: string;
  /** Why this address shows no data. */
  restriction?: string;
  /** In place of all else. */
  startup?: Startup;
  broken?: Disconnection;
}

export interface Route {
  screen: string;
  path: string;
  query: Record<string, string>;
}

export interface ScreenProps {
  live: Live & { now: Line };
  route: Route;
}

/** One actor's, or the sum for the anonymous children of one parent. */
export interface Mailbox {
  path: string;
  actors: number;
  waiting: number;
  received: number;
  /** By the lab, while the actor is paused. */
  held: number;
}

export interface ActorEvent {
  number: number;
  at: number;
  kind: 'FAULT' | 'FAILED' | 'RESTARTED' | 'RECOVERED';
  actor: string;
  text: string;
}

/** What GET /api/actors sends. Its times are those of the member's monotonic clock. */
export interface Actors {
  at: number;
  mailboxes: Mailbox[];
  restarts: Record<string, number>;
  /** By their names in the lab, each with the number of writes that its pause blocks. */
  paused: Record<string, number>;
  events: ActorEvent[];
}

export interface SceneMember {
  name: string;
  page: string;
  /** Absent if it runs in the playground's own process. */
  pid?: number;
  exitCode?: number;
  /** Whether its process has answered before, and does not now. */
  silent?: boolean;
  /** In place of the scene: what it last said, if it ever has. */
  last?: SceneMember['scene'];
  /** Absent if it does not answer. */
  scene?: Pick<Report, 'role' | 'term' | 'commit' | 'last' | 'terms'> & {
    at: number;
    electionTimeout: number;
    electionIn?: number;
    /** Present once it has the cluster's state. */
    auth?: object;
    /** Present with a witness. `changeIndex` is that of the last change of voters that it knows of. */
    pair?: { state: 'healthy' | 'no-failover' | 'one-copy' | 'waiting' | 'suspended'; changeIndex: number; claim?: 'won' | 'lost' };
    links: { peer: string; direction: 'in' | 'out'; lossPercent: number; delayMillis: number }[];
    messages: { number: number; age: number; to: string; kind: string }[];
    actors: Actors;
  };
}

/** What the playground's GET /api/scene sends. */
export interface Scene {
  at: number;
  members: SceneMember[];
}

/** A line of a trace. Each kind has only some of the fields from `to` on. */
export interface TraceEvent {
  at: number;
  from: number;
  until: number;
  moment: number;
  what: string;
  who: string;
  text: string;
  to: string;
  kind: string;
  site: string;
  packet: number;
  timeout: number;
}
