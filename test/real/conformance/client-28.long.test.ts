import { compareWith } from './compare-clients.ts';
import { lackOfClient28 } from '../../support/install/docker-client.ts';
import { byTier, SAMPLES } from '../../support/tiers.ts';

compareWith('the client 28.2', {
	lack: lackOfClient28(),
	tags: ['docker-28'],
	flags: [],
	olderEngines: ['1.12.3', '19.03'],
	only: byTier(SAMPLES.client28, undefined)
});
