/** Entry of the worker. Labs that are embedded in the same page share one: they connect to it, and nobody sends it messages. */
import { shareSimulations } from './shared.ts';
import { simulate } from './simulation.ts';

if ('onconnect' in globalThis) shareSimulations();
else simulate();
