import type { ServiceSummary } from '../trace-events.ts';
import { groupBy } from './group-by.ts';

/** Each stack with its services, in the order of their first ones. Services without a stack are under ''. */
export function byStack<Service extends { stack: string }>(
	services: readonly Service[]
): { stack: string; services: Service[] }[] {
	return [...groupBy(services, ({ stack }) => stack)].map(([stack, own]) => ({ stack, services: own }));
}

/** 'site_db' is 'db' in the stack 'site'. */
export function withoutStack({ name, stack }: Pick<ServiceSummary, 'name' | 'stack'>): string {
	return stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
}

/** The names of services without those of their stacks, where that still tells them apart. By the service's ID. */
export function shortNames(services: readonly ServiceSummary[]): Map<string, string> {
	const namesakes = groupBy(services, withoutStack);
	return new Map(
		services.map((service) => {
			const short = withoutStack(service);
			return [service.id, namesakes.get(short)!.length === 1 ? short : service.name];
		})
	);
}
