import type { StoreChange } from '../../trace-events.ts';
import type { StoreView } from './stores.ts';

/** The order that each service is drawn with, by its ID. Removed services stay listed. */
export type ServiceOrders = Map<string, { name: string; order: number }>;

/** Gives a service that is created again the order, and so the colour, that its name had before, if that's free. */
export function reduceServiceOrders(orders: ServiceOrders, store: StoreView, change: StoreChange): StoreChange {
	if (change.op !== 'put' || change.kind !== 'service') return change;
	const { id, name, order: own } = change.object;
	let order = orders.get(id)?.order;
	if (order === undefined) {
		const taken = new Set([...store.services.values()].map((service) => service.order));
		const earlier = [...orders.values()].findLast((one) => one.name === name)?.order;
		order = [earlier ?? own, own].find((one) => !taken.has(one)) ?? 0;
		while (taken.has(order)) order++;
		orders.set(id, { name, order });
	}
	return order === own ? change : { ...change, object: { ...change.object, order } };
}
