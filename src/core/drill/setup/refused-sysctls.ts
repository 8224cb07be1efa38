import { isMap, type YamlMap } from '../../docker/compose/yaml/read.ts';
import { refusedSysctl } from '../../engine/containers/sysctls.ts';
import { finding, type DrillFinding } from '../report.ts';
import { networksOf, type Service } from '../stack/services.ts';
import type { StackFile } from '../stack/stack-file.ts';

/**
 * Warns about the sysctls with which no task can start, and removes them, so that the drill can test the rest.
 * @param adapted the service's YAML that the drill deploys
 */
export function removeRefusedSysctls(service: Service, file: StackFile, adapted: YamlMap): DrillFinding[] {
	const isOnHostNetwork = networksOf(service).some((key) => {
		const { external, name = key } = file.loaded.networks.get(key) ?? {};
		return external?.external && name === 'host';
	});
	const refused = new Map<string, DrillFinding>();
	for (const name of service.config.sysctls?.keys() ?? []) {
		const detail = refusedSysctl(name, isOnHostNetwork);
		if (detail === undefined) continue;
		const line = file.lineOf(service.name, 'sysctls', name);
		refused.set(name, finding('refusedSysctl', 'warning', line, { service: service.name, name, detail }));
	}
	const { sysctls } = adapted;
	// A list item's name may come from a variable, so look it up after interpolation.
	const nameAt = (i: number): string => (service.written['sysctls'] as string[])[i]!.split('=')[0]!;
	if (Array.isArray(sysctls)) adapted['sysctls'] = sysctls.filter((_, i) => !refused.has(nameAt(i)));
	else if (isMap(sysctls)) for (const name of refused.keys()) delete sysctls[name];
	return [...refused.values()];
}
