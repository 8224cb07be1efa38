import { compact } from '../../../api/compact.ts';
import type * as api from '../../../api/wire/service.ts';
import type { GenericResource } from '../../../swarm/objects.ts';

export function genericToApi(resource: GenericResource): api.GenericResource {
	const { namedResourceSpec: named, discreteResourceSpec: discrete } = resource;
	return compact<api.GenericResource>({
		NamedResourceSpec: named && { Kind: named.kind, Value: named.value },
		DiscreteResourceSpec: discrete && { Kind: discrete.kind, Value: discrete.value }
	});
}

export function genericFromApi(resource: api.GenericResource): GenericResource {
	const { NamedResourceSpec: named, DiscreteResourceSpec: discrete } = resource;
	return compact<GenericResource>({
		namedResourceSpec: named && { kind: named.Kind, value: named.Value },
		discreteResourceSpec: discrete && { kind: discrete.Kind, value: discrete.Value }
	});
}
