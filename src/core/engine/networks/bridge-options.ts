import { ApiError } from '../../api/error.ts';
import type { Era } from '../../era/era.ts';
import { entryOf } from '../../sim/table.ts';
import { isIpAddress } from '../../sim/net/ip-address.ts';

const BRIDGE = 'com.docker.network.bridge';

type Validator = (value: string) => string | undefined;

const number: Validator = (value) =>
	/^[+-]?\d+$/.test(value) ? undefined : `strconv.Atoi: parsing ${JSON.stringify(value)}: invalid syntax`;
const bool: Validator = (value) =>
	/^(1|t|T|TRUE|true|True|0|f|F|FALSE|false|False)$/.test(value)
		? undefined
		: `strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
const address: Validator = (value) => (value.includes(':') || isIpAddress(value) ? undefined : 'nil ip');

/**
 * Validators for bridge options. Unlisted options aren't validated. Source: libnetwork drivers/bridge/bridge.go,
 * fromLabels.
 */
const VALIDATORS: Readonly<Record<string, Validator>> = {
	'com.docker.network.driver.mtu': number,
	'com.docker.network.enable_ipv6': bool,
	[`${BRIDGE}.enable_ip_masquerade`]: bool,
	[`${BRIDGE}.enable_icc`]: bool,
	[`${BRIDGE}.inhibit_ipv4`]: bool,
	[`${BRIDGE}.default_bridge`]: bool,
	[`${BRIDGE}.host_binding_ipv4`]: address,
	'com.docker.network.host_ipv4': address
};

/** @throws ApiError `failed to parse com.docker.network.driver.mtu value: x (…)` */
export function checkBridgeOptions(era: Era, options: Readonly<Record<string, string>>): void {
	for (const [name, value] of Object.entries(options)) {
		const problem = entryOf(VALIDATORS, name)?.(value);
		if (problem === undefined) continue;
		throw new ApiError(era.capabilities.badValue, `failed to parse ${name} value: ${value} (${problem})`);
	}
}
