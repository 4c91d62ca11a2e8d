/** A thread of a prediction: simulates the jobs that it is given, one at a time. */
import { serveJobs } from '../campaign/serve-jobs.js';
import { simulate } from './simulate.js';

serveJobs(simulate);
