/**
 * The worker's entry point. Other modules must not import it: Safari would run it again, and two simulations would then
 * respond to every call.
 */
import { begin } from './simulation.ts';

// Only a SharedWorker has `onconnect`. Labs that are embedded in the same page use one.
begin('onconnect' in globalThis);
