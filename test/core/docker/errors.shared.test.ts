import { it } from 'vitest';
import { expectTopic } from '../swarm/orchestrator/ground-truth.ts';

it("error messages match docker/cli's", () => expectTopic('cli-errors', 120));
