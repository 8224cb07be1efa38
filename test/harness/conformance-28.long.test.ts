import { compareWith } from './compare-clients.ts';
import { lackOfClient28 } from './install/docker-client.ts';

compareWith('the client 28.2', { lack: lackOfClient28(), flags: [], olderEngines: ['1.12.3', '19.03'] });
