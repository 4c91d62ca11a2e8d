/** The part of the catalogue that the state of a running cluster can show. The web page bundles only this part. */
import { ELECTION } from './election.js';
import { FENCING } from './fencing.js';
import { JOURNAL } from './journal.js';
import { KERBEROS } from './kerberos.js';
import { NAMENODES } from './namenodes.js';
import { STORAGE } from './storage.js';

export const OBSERVABLE = { ...NAMENODES, ...ELECTION, ...FENCING, ...JOURNAL, ...STORAGE, ...KERBEROS };
