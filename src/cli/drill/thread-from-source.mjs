// Starts thread.ts in the project, where tsx compiles the sources on the way in.
import { register } from 'tsx/esm/api';

register();
await import('./thread.ts');
