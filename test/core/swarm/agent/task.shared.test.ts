import { it } from 'vitest';
import { expectTopic } from '../orchestrator/ground-truth.ts';

it("task state transitions match SwarmKit's exec.Do and exec.Resolve", () => expectTopic('task-state-machine', 127));
