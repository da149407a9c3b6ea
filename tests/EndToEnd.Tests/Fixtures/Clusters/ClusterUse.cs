namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Uses a cluster like its owner: new pods, names, Services.</summary>
internal static class ClusterUse
{
    public const string LabImage = "lab.local/hostgw:1.0";
    public const string Dns = "k8s-app=kube-dns";

    private const string Serve = "mkdir /tmp/web && echo served > /tmp/web/index.html && exec busybox httpd -f -p 8080 -h /tmp/web";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(4);

    /// <summary>A new pod on every node runs, finds Kubernetes' Service by its name, and reaches the others.</summary>
    public static async Task PodsRunAsync(Scenario scenario, string master, IReadOnlyList<string> nodes, string image = LabImage)
    {
        var kubectl = Life.Kubectl;
        foreach (var node in nodes)
        {
            await scenario.Lab.RunAsync(
                master,
                $"{kubectl} run on-{node} --image={image} --image-pull-policy=Never --restart=Never "
                    + $"--overrides='{{\"apiVersion\":\"v1\",\"spec\":{{\"nodeName\":\"{node}\",\"terminationGracePeriodSeconds\":1}}}}' "
                    + "--command -- sleep 100000"
            );
        }

        foreach (var node in nodes)
        {
            await scenario.UntilHostAsync(master, $"{kubectl} wait --for=condition=Ready pod/on-{node} --timeout=20s", Limit);
            await scenario.UntilHostAsync(
                master,
                $"{kubectl} exec on-{node} -- busybox nslookup kubernetes.default.svc.cluster.local",
                Limit
            );
        }

        var all = string.Join(' ', nodes);
        await scenario.UntilHostAsync(
            master,
            $"for to in {all}; do ip=$({kubectl} get pod on-$to -o 'jsonpath={{.status.podIP}}') && "
                + $"for from in {all}; do {kubectl} exec on-$from -- busybox ping -c 1 -W 3 $ip || exit 1; done; done",
            Limit
        );
        await scenario.Lab.RunAsync(master, $"{kubectl} delete pod {string.Join(' ', nodes.Select(n => $"on-{n}"))}");
    }

    /// <summary>The node of each ready pod with a label.</summary>
    public static async Task<string[]> NodesWithAsync(LabHosts lab, string master, string label)
    {
        const string Fields = """{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}={.spec.nodeName}""";
        var pods = await lab.RunAsync(master, $"{Life.Kubectl} get pods -A -l {label} -o 'jsonpath={{range .items[*]}}{Fields} {{end}}'");
        return [.. pods.Split(' ').Select(p => p.Split('=')).Where(p => p[0] == "True").Select(p => p[1])];
    }

    /// <summary>DNS runs on two nodes, and would leave a dead one soon.</summary>
    public static async Task DnsIsSpreadAsync(LabHosts lab)
    {
        Assert.Equal(2, (await NodesWithAsync(lab, "h1", Dns)).Distinct().Count());
        Assert.Equal(
            "15 15",
            await lab.RunAsync("h1", $"{Life.Kubectl} -n kube-system get deployment coredns -o jsonpath={{..tolerationSeconds}}")
        );
    }

    /// <summary>A new Service responds on these hosts. The simulator has none.</summary>
    public static async Task ServiceAnswersAsync(Scenario scenario, string master, IReadOnlyList<string> from)
    {
        var kubectl = Life.Kubectl;
        await scenario.Lab.ApplyAsync(master, Web);
        var address = await scenario.Lab.RunAsync(master, $"{kubectl} get service web -o 'jsonpath={{.spec.clusterIP}}'");
        foreach (var host in from)
        {
            await scenario.UntilHostAsync(host, $"[ \"$(curl -s --noproxy '*' --max-time 3 http://{address}/)\" = served ]", Limit);
        }

        await scenario.Lab.RunAsync(master, $"{kubectl} delete service/web deployment/web");
    }

    private const string Web = $$$"""
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - name: main
                image: lab.local/hostgw:1.0
                imagePullPolicy: Never
                command: [busybox, sh, -c, "{{{Serve}}}"]
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec:
          selector: {app: web}
          ports: [{port: 80, targetPort: 8080}]
        """;
}
