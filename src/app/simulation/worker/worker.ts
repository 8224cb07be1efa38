/**
 * Entry of the worker. It has nothing that other files import: Safari runs an entry again for those that do, and then two
 * simulations would respond to every call.
 */
import { begin } from './simulation.ts';

// Labs that are embedded in the same page share a worker. They connect to it, and nobody sends it messages.
begin('onconnect' in globalThis);
