// The part of uPlot that the page uses.
export default class uPlot {
  constructor(options: object, data: (number | null)[][], parent: HTMLElement);
  readonly cursor: { idx: number | null; left: number };
  readonly data: (number | null)[][];
  readonly over: HTMLElement;
  setData(data: (number | null)[][]): void;
  setSize(size: { width: number; height: number }): void;
  destroy(): void;
}
