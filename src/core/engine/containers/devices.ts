import { ApiError } from '../../api/error.ts';
import type { HostConfig } from '../../api/wire/container.ts';
import type { Files } from '../../sim/fs/files.ts';

/**
 * Checks that the requested devices exist on the host. GPU requests always fail, because simulated machines have no
 * GPU. Source: moby v28.2.2 daemon/errors.go (incompatibleDeviceRequest), oci/devices_linux.go.
 * @throws ApiError
 */
export function checkDevices(hostConfig: HostConfig, machine: Files): void {
	const requests = (hostConfig['DeviceRequests'] ?? []) as { Driver?: string; Capabilities?: string[][] | null }[];
	for (const { Driver = '', Capabilities } of requests) {
		const wanted = (Capabilities ?? []).map((all) => `[${all.join(' ')}]`).join(' ');
		throw new ApiError('system', `could not select device driver "${Driver}" with capabilities: [${wanted}]`);
	}
	const devices = (hostConfig['Devices'] ?? []) as { PathOnHost: string }[];
	for (const { PathOnHost: path } of devices) {
		if (machine.exists(path)) continue;
		throw new ApiError(
			'system',
			`error gathering device information while adding custom device "${path}": no such file or directory`
		);
	}
}
