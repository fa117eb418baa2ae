// The part of htm and Preact that the page uses.
export type View = unknown;

export function html(strings: TemplateStringsArray, ...values: unknown[]): View;
export function render(view: View, parent: Element | null): void;
export function useState<T>(initial: T | (() => T)): [T, (next: T | ((current: T) => T)) => void];
export function useEffect(effect: () => void | (() => void), inputs?: unknown[]): void;
export function useLayoutEffect(effect: () => void | (() => void), inputs?: unknown[]): void;
export function useMemo<T>(compute: () => T, inputs: unknown[]): T;
export function useRef<T>(initial: T): { current: T };
