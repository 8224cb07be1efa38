import { it } from 'vitest';
import { expectTopic } from '../orchestrator/ground-truth.ts';

it('silent nodes become unknown, down and orphaned after the same delays as in SwarmKit', () =>
	expectTopic('dispatcher-timing', 6));
