namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// Packages with a manifest like Calico's or Flannel's, which starts the lab's own network program. Its environment and arguments show what
/// those networks would receive.
/// </summary>
internal static class NetworkPackage
{
    private const string Rights = """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: hostgw, namespace: kube-system}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: hostgw}
        rules:
        - {apiGroups: [""], resources: [nodes], verbs: [get, list]}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: hostgw}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hostgw}
        subjects:
        - {kind: ServiceAccount, name: hostgw, namespace: kube-system}
        ---

        """;

    private const string Pod = """
              hostNetwork: true
              serviceAccountName: hostgw
              terminationGracePeriodSeconds: 2
              tolerations:
              - {operator: Exists}
              volumes:
              - {name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
              - {name: state, hostPath: {path: /run/hostgw, type: DirectoryOrCreate}}

        """;

    /// <summary>Range, interface and MTU are fixed, like Calico 3.8 in the packages.</summary>
    public const string Calico =
        Rights
        + """
            kind: ConfigMap
            apiVersion: v1
            metadata:
              name: calico-config
              namespace: kube-system
            data:
              veth_mtu: "1440"
            ---
            kind: DaemonSet
            apiVersion: apps/v1
            metadata:
              name: calico-node
              namespace: kube-system
            spec:
              selector: {matchLabels: {k8s-app: network}}
              template:
                metadata: {labels: {k8s-app: network}}
                spec:
                  containers:
                    - name: calico-node
                      image: lab.local/hostgw:1.0
                      env:
                        - name: NODE_NAME
                          valueFrom:
                            fieldRef:
                              fieldPath: spec.nodeName
                        - name: IP
                          value: "autodetect"
                        - name: IP_AUTODETECTION_METHOD
                          value: "interface=wlan.*"
                        - name: CALICO_IPV4POOL_IPIP
                          value: "Always"
                        - name: CALICO_IPV4POOL_CIDR
                          value: "192.168.0.0/16"
                      securityContext: {privileged: true}
                      volumeMounts:
                      - {name: cni, mountPath: /host/etc/cni/net.d}
                      - {name: state, mountPath: /run/hostgw}

            """
        + Pod;

    /// <summary>The network is in a ConfigMap, the interface in the arguments.</summary>
    public const string Flannel =
        Rights
        + """
            kind: ConfigMap
            apiVersion: v1
            metadata:
              name: kube-flannel-cfg
              namespace: kube-system
            data:
              net-conf.json: |
                {
                  "Network": "10.244.0.0/16",
                  "Backend": {
                    "Type": "vxlan"
                  }
                }
            ---
            apiVersion: apps/v1
            kind: DaemonSet
            metadata:
              name: kube-flannel-ds
              namespace: kube-system
            spec:
              selector: {matchLabels: {k8s-app: network}}
              template:
                metadata: {labels: {k8s-app: network}}
                spec:
                  containers:
                  - name: kube-flannel
                    image: lab.local/hostgw:1.0
                    args:
                    - --ip-masq
                    - --kube-subnet-mgr
                    env:
                    - name: NODE_NAME
                      valueFrom:
                        fieldRef:
                          fieldPath: spec.nodeName
                    securityContext: {privileged: true}
                    volumeMounts:
                    - {name: cni, mountPath: /host/etc/cni/net.d}
                    - {name: state, mountPath: /run/hostgw}

            """
        + Pod;

    /// <summary>Packs a package again with another manifest.</summary>
    /// <param name="package">The package.</param>
    /// <param name="manifest">The manifest's text.</param>
    /// <param name="folder">The folder for the new package.</param>
    /// <returns>Its path.</returns>
    public static async Task<string> MakeAsync(string package, string manifest, string folder)
    {
        var path = Path.Combine(folder, "kube-network.tar.gz");
        await Shell.RunAsync(
            "sh",
            [
                "-euc",
                """
                work=$(mktemp -d "$2/unpacked-XXXXXX")
                tar -xzf "$1" -C "$work"
                rm -f "$work"/kube/conf/net/* "$work"/kube/conf/calico.yaml
                cat > "$work"/kube/conf/net/network.yaml
                tar -cf - -C "$work" kube | gzip -1 > "$3"
                rm -rf "$work"
                """,
                "sh",
                package,
                folder,
                path,
            ],
            TimeSpan.FromMinutes(4),
            manifest
        );
        return path;
    }
}
