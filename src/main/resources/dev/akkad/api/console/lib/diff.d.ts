// The part of jsdiff that the page uses.
export interface Hunk {
  oldStart: number;
  newStart: number;
  /** Each begins with a space, a plus or a minus. */
  lines: string[];
}

export function structuredPatch(
  oldName: string,
  newName: string,
  oldText: string,
  newText: string,
  oldHeader: string,
  newHeader: string,
  options: { context: number; comparator: (left: string, right: string) => boolean },
): { hunks: Hunk[] };
