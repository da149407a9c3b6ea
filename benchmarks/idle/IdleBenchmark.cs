using System.Globalization;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Measures the memory and CPU time of panels that only watch their clusters.</summary>
internal static class IdleBenchmark
{
    // Arguments: folder with the keys and for the panels' data, minutes of the measurement (0 for only the pages), and --small.
    public static async Task RunAsync(string[] args)
    {
        const int Masters = 3;
        const int ClusterSize = 10;

        var (folder, minutes) = (args[0], TimeSpan.FromMinutes(double.Parse(args[1], CultureInfo.InvariantCulture)));
        var none = CancellationToken.None;

        await using var servers = await ApiServers.StartAsync(
            Enumerable.Range(0, 1000).Where(i => i % ClusterSize < Masters).Select(i => Address(i + 1))
        );
        await File.WriteAllTextAsync(Path.Combine(folder, "nodes", "ca.crt"), servers.Kubeconfig.Authority);
        await using var small = await StartAsync("small", 1, false);
        if (args.Contains("--small"))
        {
            await Task.Delay(TimeSpan.FromMinutes(5));
            var used = small.ProcessorTime;
            await Task.Delay(minutes);
            Console.WriteLine("CPU with 1 cluster of 10 hosts: {0:0.00} %", (small.ProcessorTime - used) / minutes * 100);
            await MeasureDeadMastersAsync("small", "1 cluster");
            return;
        }

        await using var empty = await StartAsync("empty", 0, false);
        await using var large = await StartAsync("large", 100, false);

        // Reading every host for the first time needs a core for each of the two large panels.
        await Task.Delay(TimeSpan.FromMinutes(5));
        await UntilHostsAreReadAsync("large");
        if (minutes == TimeSpan.Zero)
        {
            await PageTimes.PrintAsync(large, Path.Combine(folder, "large"), Address(1001));
            return;
        }

        await using var server = await StartAsync("server", 100, true);
        (string What, PanelProcess Panel)[] panels =
        [
            ("no cluster", empty),
            ("1 cluster, 10 hosts", small),
            ("100 clusters, 1,000 hosts", large),
            ("the same with .NET's default GC", server),
        ];

        await Task.Delay(TimeSpan.FromMinutes(10));
        await UntilHostsAreReadAsync("server");
        var before = panels.Select(p => p.Panel.ProcessorTime).ToList();
        await Task.Delay(minutes);
        Console.WriteLine("{0,-32} {1,12} {2,18} {3,10} {4,7}", "panel", "memory, MiB", "without files, MiB", "peak, MiB", "CPU, %");
        foreach (var ((what, panel), earlier) in panels.Zip(before))
        {
            Console.WriteLine(
                "{0,-32} {1,12} {2,18} {3,10} {4,7:0.0}",
                what,
                panel.MemoryMiB,
                panel.OwnMemoryMiB,
                panel.PeakMemoryMiB,
                (panel.ProcessorTime - earlier) / minutes * 100
            );
        }

        await server.KillAsync();
        Console.WriteLine();
        await MeasureDeadMastersAsync("large", "100 clusters");
        await MeasureDeadMastersAsync("small", "1 cluster");
        await PageTimes.PrintAsync(large, Path.Combine(folder, "large"), Address(1001));

        // A slow machine needs more than five minutes. The figures would then be those of this reading.
        async Task UntilHostsAreReadAsync(string name)
        {
            await using var backend = await PanelBackend.OpenAsync(Path.Combine(folder, name), null);
            using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(30));
            while ((await backend.Inventory.ListAsync(limit.Token)).Count(h => h.AnsweredAt is null) is > 0 and var unread)
            {
                Console.WriteLine($"The panel \"{name}\" has not read {unread} hosts yet.");
                await Task.Delay(TimeSpan.FromSeconds(30), limit.Token);
            }
        }

        async Task MeasureDeadMastersAsync(string name, string what)
        {
            var seconds = await DeadMasters.MeasureAsync(Path.Combine(folder, name));
            Console.WriteLine($"Seconds until a dead master is in the history, {what}: {string.Join(' ', seconds.Select(s => $"{s:0}"))}");
        }

        static string Address(int number) => $"127.1.{number / 250}.{(number % 250) + 1}";

        async Task<PanelProcess> StartAsync(string name, int clusters, bool hasDefaults)
        {
            var data = Directory
                .CreateDirectory(Path.Combine(folder, name), UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute)
                .FullName;
            await using (var backend = await PanelBackend.OpenAsync(data, null))
            {
                if (clusters > 0)
                {
                    await SeedAsync(backend, clusters);
                }

                // Only a panel with a channel looks for news. This one wants none, and so needs no receiver.
                var channel = new NotificationChannel("idle", ChannelKind.Webhook) { Events = [] };
                await backend.Channels.SaveAsync(channel, new(), Actor.Panel.Did("channel.add", channel.Name), none);
            }

            // The panel inherits them. They take precedence over the panel's own choice.
            Environment.SetEnvironmentVariable("DOTNET_gcServer", hasDefaults ? "1" : null);
            Environment.SetEnvironmentVariable("DOTNET_GCGen0MaxBudget", hasDefaults ? "0" : null);
            Environment.SetEnvironmentVariable("DOTNET_GCConserveMemory", hasDefaults ? "0" : null);
            var panel = new PanelProcess(data, null);
            await panel.StartAsync();
            return panel;
        }

        async Task SeedAsync(PanelBackend backend, int clusters)
        {
            var secrets = new CredentialSecrets { PrivateKey = await File.ReadAllTextAsync(Path.Combine(folder, "client")) };
            var credential = await backend.Credentials.AddAsync("root", "root", CredentialKind.PrivateKey, secrets, null, none);
            var numbers = Enumerable.Range(1, clusters * ClusterSize);
            var hosts = await backend.Hosts.AddAsync([.. numbers.Select(i => new NewHost($"h{i}", Address(i)))], credential.Id, null, none);
            await backend.Hosts.ApproveKnownAsync(await File.ReadAllTextAsync(Path.Combine(folder, "known_hosts")), null, none);
            var package = await AddPackageAsync(backend);
            foreach (var (number, members) in hosts.Chunk(ClusterSize).Index())
            {
                await AddAsync(backend, $"c{number + 1}", members, package.Id);
            }
        }

        // Without a package, clusters are Degraded, and the panel reads them more often. Any file of the right size will do.
        Task<OfflinePackage> AddPackageAsync(PanelBackend backend)
        {
            var file = new FileInfo(Path.Combine(folder, "known_hosts"));
            var package = new OfflinePackage
            {
                FileName = file.Name,
                Path = file.FullName,
                Size = file.Length,
                Sha256 = new('0', 64),
                Manifest = new()
                {
                    Version = KubernetesVersion.Parse(ApiServers.Version),
                    Architecture = "amd64",
                    CniManifests = [],
                    Binaries = [],
                    Images = [],
                    Files = new Dictionary<string, long>(),
                    FileTime = file.LastWriteTimeUtc,
                },
            };
            return backend.PackageStore.AddAsync(package, Actor.Panel.Did("package.register", file.Name), none);
        }

        // A ready cluster, without its creation.
        async Task AddAsync(PanelBackend backend, string name, Host[] hosts, Guid packageId)
        {
            var spec = new ClusterSpec
            {
                Name = name,
                PackageId = packageId,
                Version = KubernetesVersion.Parse(ApiServers.Version),
                CniManifest = "conf/net/cni.yaml",
                Members =
                [
                    .. hosts.Select(
                        (h, i) => new ClusterMember(h.Id, h.Name, h.Name, h.Address, i < Masters ? NodeRole.ControlPlane : NodeRole.Worker)
                    ),
                ],
            };
            // The daily test needs pods, which the stand-ins cannot start. Its failure would leave the cluster Degraded.
            var cluster = new Cluster
            {
                Name = name,
                Spec = spec,
                SkipsDailyTest = true,
            };
            await backend.Journal.CreateClusterAsync(
                cluster,
                Deployment.Queued(cluster, DeploymentKind.CreateCluster, "benchmark", TimeProvider.System.GetUtcNow()),
                new Plan("Benchmark", [], spec),
                null,
                Actor.Panel.Did("cluster.create", name),
                none
            );
            var lease = await backend.Leases.ClaimAsync("benchmark", none)
                ?? throw new InvalidOperationException("There is no deployment to claim.");
            await backend.Leases.SucceedAsync(lease, spec, null, none);
            await backend.ClusterStore.SaveKubeconfigAsync(cluster.Id, servers.Kubeconfig, none);

            // The stand-ins cannot be backed up either. With a backup that is due, the panel would try again every minute.
            var schedule = await backend.BackupStore.GetScheduleAsync(cluster.Id, none);
            await backend.BackupStore.AdvanceAsync(schedule, TimeProvider.System.GetUtcNow().AddDays(1), null, none);
            servers.Add(spec);
            NodeAnswers.Write(Path.Combine(folder, "nodes"), spec);
        }
    }
}
