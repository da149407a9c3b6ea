using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>
/// Some data of every kind: hosts with and without a cluster, a package, the ready cluster "prod" that "left1" left without being cleaned,
/// and the cluster "half" whose creation failed.
/// </summary>
internal sealed class PanelSeed(IServiceProvider services, CancellationToken stop)
{
    public const string EvesPassword = "another long password";

    private readonly Dictionary<string, string> _ids = [];

    private IHostStore Hosts => services.GetRequiredService<IHostStore>();

    private IDeploymentLeases Leases => services.GetRequiredService<IDeploymentLeases>();

    private IClusterStore Clusters => services.GetRequiredService<IClusterStore>();

    /// <summary>Stores it.</summary>
    /// <returns>IDs by name.</returns>
    public async Task<IReadOnlyDictionary<string, string>> PlantAsync()
    {
        var credential = new Credential
        {
            Name = "root password",
            User = "root",
            Kind = CredentialKind.Password,
        };
        await services
            .GetRequiredService<ICredentialStore>()
            .AddAsync(credential, new CredentialSecrets { Password = "canary-5d1f" }, Samples.Seeded, stop);
        var spare = new Credential
        {
            Name = "spare",
            User = "root",
            Kind = CredentialKind.Password,
        };
        await services
            .GetRequiredService<ICredentialStore>()
            .AddAsync(spare, new CredentialSecrets { Password = "canary-5d1f" }, Samples.Seeded, stop);
        var package = PackageWithAFile();
        await services.GetRequiredService<IPackageStore>().AddAsync(package, Samples.Seeded, stop);
        string[] names = ["master1", "master2", "master3", "worker1", "worker2", "left1", "spare1", "spare2", "half1", "half2"];
        string[] addresses =
        [
            "10.0.0.11",
            "10.0.0.12",
            "10.0.0.13",
            "10.0.0.21",
            "10.0.0.22",
            "10.0.0.23",
            "10.0.0.31",
            "10.0.0.32",
            "10.0.0.41",
            "10.0.0.42",
        ];
        List<Host> hosts =
        [
            .. names.Zip(addresses, (n, a) => Samples.Usable(n, a, credential.Id)),
            new Host
            {
                Name = "new1",
                Address = "10.0.0.51",
                CredentialId = credential.Id,
                SeenKey = SampleSessions.KeyOf("10.0.0.51"),
            },
        ];
        // The panel can fix this for a preflight check.
        var half = hosts.Single(h => h.Name == "half1");
        half.Facts = half.Facts! with { ImmutablePaths = ["/etc/hosts"] };
        await Hosts.AddAsync(hosts, Samples.Seeded, stop);
        foreach (var host in hosts)
        {
            _ids[host.Name] = host.Id.ToString();
        }

        await services.GetRequiredService<IAccountStore>().AddAsync("eve", EvesPassword, Role.Viewer, Samples.Seeded, stop);
        var accounts = await services.GetRequiredService<IAccountStore>().ListAsync(stop);
        (_ids["credential"], _ids["spare"], _ids["package"], _ids["eve"]) = (
            credential.Id.ToString(),
            spare.Id.ToString(),
            package.Id.ToString(),
            accounts.Single(a => a.Name == "eve").Id
        );
        await PlantReadyAsync(hosts, package);
        await PlantFailedAsync(hosts, package);
        return _ids;
    }

    // The panel creates no cluster from a package whose file is missing.
    private OfflinePackage PackageWithAFile()
    {
        var sample = Samples.Package();
        var path = Path.Combine(services.GetRequiredService<IOptions<PanelOptions>>().Value.DataDirectory, sample.FileName);
        File.WriteAllText(path, "x");
        return new()
        {
            FileName = sample.FileName,
            Path = path,
            Size = 1,
            Sha256 = sample.Sha256,
            Manifest = sample.Manifest with { FileTime = File.GetLastWriteTimeUtc(path) },
        };
    }

    private async Task PlantReadyAsync(List<Host> hosts, OfflinePackage package)
    {
        var (lease, plan) = await BeginAsync("prod", package, hosts[..3], hosts[3..6]);
        var left = plan.Spec.Members.Single(m => m.HostName == "left1");
        await Leases.SucceedAsync(
            lease,
            plan.Spec with
            {
                Members = [.. plan.Spec.Members.Where(m => m != left)],
                NotCleaned = [left],
            },
            null,
            stop
        );
        await Clusters.SaveKubeconfigAsync(lease.ClusterId, Samples.Kubeconfig, stop);
        (_ids["prod"], _ids["done"]) = (lease.ClusterId.ToString(), lease.DeploymentId.ToString());
    }

    // It failed because another panel has claimed its worker. An operator can retry it, skip the worker, or take it over.
    private async Task PlantFailedAsync(List<Host> hosts, OfflinePackage package)
    {
        var (lease, plan) = await BeginAsync("half", package, hosts[8..9], hosts[9..10]);
        await Leases.AddAttemptAsync(
            lease,
            new Attempt
            {
                DeploymentId = lease.DeploymentId,
                Stage = plan.Stages[0].Key,
                HostId = hosts[9].Id,
                Number = 1,
                Status = StepStatus.Failed,
                StartedAt = Samples.Noon,
                EndedAt = Samples.Noon,
                Failure = new StepFailure(FailureKind.Foreign, "It belongs to another panel."),
            },
            stop
        );
        await Leases.FinishAsync(lease, DeploymentStatus.Failed, "half2 belongs to another panel.", stop);
        (_ids["half"], _ids["failed"]) = (lease.ClusterId.ToString(), lease.DeploymentId.ToString());
    }

    private async Task<(Lease Lease, Plan Plan)> BeginAsync(string name, OfflinePackage package, List<Host> masters, List<Host> workers)
    {
        var service = new DeploymentService(
            new FakeAccess(),
            services.GetRequiredService<IDeploymentStore>(),
            services.GetRequiredService<ILogLineStore>(),
            Hosts,
            services.GetRequiredService<IPackageStore>(),
            services.GetRequiredService<IImageStore>(),
            Clusters,
            new QueueingService(services.GetRequiredService<IDeploymentStore>(), TimeProvider.System),
            services.GetRequiredService<PanelIdentity>(),
            TimeProvider.System
        );
        var request = new ClusterRequest
        {
            Name = name,
            PackageId = package.Id,
            MasterHostIds = [.. masters.Select(h => h.Id)],
            WorkerHostIds = [.. workers.Select(h => h.Id)],
        };
        var preview = await service.PreviewAsync(request, stop);
        await service.StartAsync(request, preview.Hash, null, stop);
        return ((await Leases.ClaimAsync("seed", stop))!, preview.Plan);
    }
}
