import { it } from 'vitest';
import { expectTopic } from '../../swarm/orchestrator/ground-truth.ts';

it('templates in a container spec expand as in SwarmKit', () => expectTopic('template-expand', 4));
