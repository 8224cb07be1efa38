import { it } from 'vitest';
import { expectTopic } from '../swarm/orchestrator/ground-truth.ts';

it("progress output matches docker/cli's", () => expectTopic('cli-progress', 6));
