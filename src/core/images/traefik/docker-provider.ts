import { formatDuration } from '../../formats/go-duration.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { TraefikError, type DockerSettings, type DynamicConfiguration } from './configuration.ts';
import { listContainers, listServices } from './discovery.ts';
import { DockerClient } from './docker-client.ts';
import type { Instance } from './instance.ts';
import { LabelReader } from './labels.ts';

const REFRESH_MS = 15_000;
/**
 * Retry backoff after errors. The delay grows by 50% each time. Source: cenkalti/backoff, and Traefik's pkg/job for the
 * reset.
 */
const BACKOFF = { firstMs: 500, mostMs: 60_000, resetAfterMs: 30_000 };

/**
 * Traefik's Docker and Swarm providers. The Swarm provider polls a manager, every 15 seconds by default. The Docker
 * provider refreshes on container events.
 */
export class DockerProvider {
	private readonly reader: LabelReader;
	private readonly isSwarm: boolean;
	/** The message to log if the current operation fails. */
	private failureMessage = '';

	constructor(
		private readonly name: 'docker' | 'swarm',
		private readonly settings: DockerSettings,
		private readonly traefik: Instance,
		private readonly deliver: (configuration: DynamicConfiguration) => Process<void>
	) {
		this.reader = new LabelReader(name, settings, traefik);
		this.isSwarm = name === 'swarm' || settings.swarmMode === true;
	}

	/** Watches the engine, and retries with backoff after errors. Existing routes stay active in the meantime. */
	*run(): Process {
		const { log, version, sys } = this.traefik;
		const { sim, rng } = sys.machine;
		for (let pauseMs = BACKOFF.firstMs; ; pauseMs = Math.min(BACKOFF.mostMs, pauseMs * 1.5)) {
			const startedMs = sim.now;
			try {
				yield* this.watch();
				return 0;
			} catch (error) {
				if (!(error instanceof TraefikError)) throw error;
				if (sim.now - startedMs >= BACKOFF.resetAfterMs) pauseMs = BACKOFF.firstMs;
				const ms = pauseMs * rng.between(0.5, 1.5);
				const retrying = `retrying in ${formatDuration(Math.round(ms * 1e6))}`;
				const fields = { providerName: this.name };
				if (this.failureMessage !== '') log.add('error', this.failureMessage, { error: error.message, ...fields });
				if (version.isV2) yield* log.write('error', `Provider connection error ${error.message}, ${retrying}`, fields);
				else yield* log.write('error', `Provider error, ${retrying}`, { error: error.message, ...fields });
				yield* sleep(ms);
			}
		}
	}

	private *watch(): Process<void> {
		const {
			endpoint = 'unix:///var/run/docker.sock',
			watch = true,
			refreshSeconds,
			swarmModeRefreshSeconds
		} = this.settings;
		this.failureMessage = 'Failed to create Docker API client';
		const client = new DockerClient(endpoint, this.traefik);
		this.failureMessage = 'Failed to retrieve information of the docker client and server host';
		yield* client.connect();
		if (!watch) return yield* this.refresh(client);
		if (!this.isSwarm) return yield* this.followEvents(client);
		for (;;) {
			yield* this.refresh(client);
			yield* sleep(Math.max(100, (refreshSeconds ?? swarmModeRefreshSeconds) || REFRESH_MS));
		}
	}

	private *followEvents(client: DockerClient): Process<void> {
		const { stream } = yield* client.request('/events', { type: ['container'] });
		try {
			yield* this.refresh(client);
			for (let chunk; (chunk = yield* stream!.read());) {
				if (/"(Action|status)":"(start"|die"|health_status)/.test(chunk.text)) yield* this.refresh(client);
			}
		} finally {
			stream?.close();
		}
		this.failureMessage = '';
		throw new TraefikError('unexpected EOF');
	}

	private *refresh(client: DockerClient): Process<void> {
		this.failureMessage = this.isSwarm
			? 'Failed to list services for docker swarm mode'
			: 'Failed to list containers for docker';
		const found = yield* (this.isSwarm ? listServices : listContainers)(client);
		yield* this.deliver(this.reader.configurationOf(found));
	}
}
