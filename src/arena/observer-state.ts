/** Whether a NameNode is an observer after a change of its state, or was one until it stopped. */
import type { HaState } from '../base/events.js';

export const showsObserver = ({ from, to }: { readonly from: HaState; readonly to: HaState }): boolean =>
  (to === 'STOPPING' ? from : to) === 'OBSERVER';
