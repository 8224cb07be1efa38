import type { ServiceSummary } from '../trace-events.ts';

/** Groups services by stack, in order of first appearance. Services without a stack are grouped under ''. */
export function byStack<Service extends { stack: string }>(
	services: readonly Service[]
): { stack: string; services: Service[] }[] {
	return [...Map.groupBy(services, ({ stack }) => stack)].map(([stack, own]) => ({ stack, services: own }));
}

/** Removes the stack prefix from a service's name, so 'site_db' becomes 'db'. */
export function withoutStack({ name, stack }: Pick<ServiceSummary, 'name' | 'stack'>): string {
	return stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
}

/** Maps service IDs to names without the stack prefix. Keeps the prefix where the short name would be ambiguous. */
export function shortNames(services: readonly ServiceSummary[]): Map<string, string> {
	const namesakes = Map.groupBy(services, withoutStack);
	return new Map(
		services.map((service) => {
			const short = withoutStack(service);
			return [service.id, namesakes.get(short)!.length === 1 ? short : service.name];
		})
	);
}
