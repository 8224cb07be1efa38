import { capabilitiesOf } from './capabilities.ts';
import { API_VERSIONS, type Era } from './era.ts';
import { v28_2 } from './v28.2.ts';

/** A fresh installation of Docker 29.5.2 from the official packages. The hardware is the same as for 28.2. */
const build = {
	version: '29.5.2',
	apiVersion: API_VERSIONS['29'],
	goVersion: 'go1.26.3',
	built: 'Wed May 20 14:42:18 2026',
	os: 'linux',
	arch: 'amd64',
	platform: 'Docker Engine - Community'
};

export const v29: Era = {
	...v28_2,
	id: '29',
	client: { ...build, minApiVersion: '1.40', gitCommit: '79eb04c' },
	engine: { ...build, minApiVersion: '1.40', gitCommit: '568f755' },
	components: {
		containerd: { version: 'v2.2.3', commit: '77c84241c7cbdd9b4eca2591793e3d4f4317c590' },
		runc: { version: '1.3.5', commit: 'v1.3.5-0-g488fc13e' },
		init: { version: '0.19.0', commit: 'de40ad0' }
	},
	storage: { driver: 'overlayfs', status: [['driver-type', 'io.containerd.snapshotter.v1']] },
	epochMs: Date.UTC(2026, 5, 1, 9, 0, 0),
	capabilities: capabilitiesOf('29')
};
