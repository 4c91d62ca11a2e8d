/**
 * In the lab of an unsolved exercise, a daemon or a tool reports only what Apache's would: no remedy, no explanation
 * and no warning about the files. The choice applies to a whole process, because errors are made everywhere.
 */
let isOn = false;

export function showOnlySymptoms(): void {
  isOn = true;
}

export const showsOnlySymptoms = (): boolean => isOn;

/** `symptom` is what Apache's program prints where ours gives the `explanation`. */
export const symptomOr = (symptom: string, explanation: string): string => (isOn ? symptom : explanation);
