# The emulated lab's versions of lab.sh's functions. The guest's only uplink leads to the lab's switch, which has no way out.
cache=$folder/vm
registry=("$cache/bundle.tar" "$cache/cert" 198.18.0.1)
# All commands share one connection. If it's gone, ProxyCommand stops ssh from trying this computer's own network.
ssh=(ssh -F /dev/null -S "$folder/ssh" -o ProxyCommand=false root@guest)

# Starts a program in the switch's network. It ends after four hours, in case nobody takes the lab down.
# Its priority is high, because the guest's clock is the real one, and the machines have to keep up with Swarm's heartbeats.
#   background NAME COMMAND…
background() {
	nsenter "--net=/run/netns/$switch" setsid sh -c 'echo -15 >/proc/self/autogroup; exec nice -n -15 timeout 4h "$@"' "$@" \
		</dev/null &>"$folder/$1.log" &
}

up() {
	local keys=$cache/system/root/.ssh card cards=()
	# Machines get emulated cards instead of veth, because Docker looks for its own address differently without a real device.
	# Cable N connects the guest's cards 2N-1 and 2N.
	for card in {1..20}; do
		cards+=(-netdev "hubport,id=card$card,hubid=$(((card + 1) / 2))" -device "virtio-net-pci,netdev=card$card,romfile=")
	done
	ip netns add "$switch" || return
	ip -n "$switch" -batch - <<-END || return
		link set lo up
		tuntap add guest mode tap
		link set guest up
		addr add 198.18.0.1/24 dev guest
		addr add 198.18.0.3/24 dev guest
		route add default via 198.18.0.2
	END
	background qemu qemu-system-x86_64 -accel tcg -cpu Nehalem -smp "${LAB_CPUS:-1}" -m 4G \
		-nodefaults -display none -no-reboot -serial "file:$folder/console.log" -snapshot \
		-nic tap,ifname=guest,script=no,downscript=no,model=virtio-net-pci "${cards[@]}" \
		-drive "file=$cache/system.disk,format=raw,if=none,id=system" -device nvme,drive=system,serial=system \
		-drive "file=$cache/data.disk,format=raw,if=virtio" -kernel "$cache/kernel" \
		-append 'root=/dev/nvme0n1 rootwait ro init=/init console=ttyS0 quiet panic=-1 mitigations=off norandmaps apparmor=0 audit=0 psi=0 cgroup.memory=nokmem,nosocket preempt=none init_on_alloc=0 tsc=reliable'
	background internet node "$here/vm/internet.mjs" "$cache" "$folder"
	background ssh ssh -F /dev/null -MNS "$folder/ssh" -i "$keys/id_ed25519" -o "UserKnownHostsFile=$keys/known_hosts" \
		-o BatchMode=yes -o ConnectionAttempts=100 -o StreamLocalBindUnlink=yes root@198.18.0.2
	until [ -S "$folder/ssh" ]; do
		kill -0 $! 2>/dev/null || { echo "The guest didn't boot. See the logs in $folder." >&2 && return 1; }
		sleep 1
	done
	"${ssh[@]}" 'cat >/run/guest.sh; chmod +x /run/guest.sh' <"$here/vm/guest.sh"
}

down() {
	ip netns pids "$switch" | xargs -r kill -KILL
	ip netns del "$switch"
	rm -rf "$folder"
}

guest() { "${ssh[@]}" /run/guest.sh "${@@Q}"; }
enter() { exec "${ssh[@]}" . /run/guest.sh enter "${@@Q}"; }
on_machine() { if [ "$1" = dpid ]; then usage; else guest "$@"; fi; }

reset() {
	local machine
	guest reset "$@" || return
	for machine in "${@%%,*}"; do
		mkdir -p "$folder/$machine/run"
		"${ssh[@]}" -O forward -L "$folder/$machine/run/docker.sock:/data/machines/$machine/lab/docker.sock" || return
	done
}
