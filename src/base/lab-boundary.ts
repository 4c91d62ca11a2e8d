/** The actions that mark where a lab was started or stopped as a whole. No fault or outage lasts across them. */

export const LAB_BOUNDARIES = { up: 'the lab is starting', down: 'the lab is stopping' } as const;

export const isLabBoundary = ({ kind, text }: { readonly kind: string; readonly text?: string }): boolean =>
  kind === 'action' && (text === LAB_BOUNDARIES.up || text === LAB_BOUNDARIES.down);
