using Bunit;
using Bunit.TestDoubles;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Web.Feeds;
using ClusterPanel.Web.Tests.Fakes;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using MudBlazor;
using MudBlazor.Services;

namespace ClusterPanel.Web.Tests;

/// <summary>A signed-in operator's page with stores in memory and a clock that stands still.</summary>
public abstract class WebTestContext : BunitContext
{
    protected WebTestContext()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        Time = new FakeTimeProvider(Samples.Noon);
        Deployments = new FakeDeploymentStore(Time, Clusters);
        Sessions = new SampleSessions(Time);
        Reader = new FakeClusterApi(Time);
        Services.AddMudServices();
        Services.AddSingleton(Tab.Storage);
        Services.AddSingleton<TimeProvider>(Time);
        Services.AddSingleton<IHostStore>(Hosts).AddSingleton<ICredentialStore>(Credentials).AddSingleton<IPackageStore>(Packages);
        Services.AddSingleton<IClusterStore>(Clusters).AddSingleton<IHostSessions>(Sessions);
        Services.AddSingleton<IDeploymentStore>(Deployments).AddSingleton<ILogLineStore>(Deployments);
        Services
            .AddSingleton<IClusterApi>(Reader)
            .AddSingleton<IPackageReader>(new FakePackageReader(() => Samples.Package()))
            .AddSingleton<IPrivateKeys, FakePrivateKeys>();
        Services.AddSingleton<ITryLimits, FakeTryLimits>().AddSingleton<IAccess>(Access).AddSingleton<IAuditStore, FakeAudit>();
        Services
            .AddScoped<CredentialService>()
            .AddScoped<PublicKeyService>()
            .AddScoped<HostService>()
            .AddScoped<HostScanService>()
            .AddScoped<PackageService>()
            .AddScoped<IncomingPackageService>();
        Services
            .AddSingleton<IPackagePieces, FakePackagePieces>()
            .AddSingleton<IImageStore, FakeImageStore>()
            .AddScoped<ImageService>()
            .AddSingleton<IPackageFolders, FakePackageFolders>()
            .AddSingleton<IIncomingPackages>(Incoming)
            .AddSingleton<PackageIntake>();
        Services.AddSingleton<IBuilds>(Builds).AddSingleton<IPackageSourceStore>(Builds).AddSingleton<ISourceProbe>(Builds);
        Services.AddSingleton<IMuteStore, FakeMuteStore>().AddScoped<MuteService>();
        Services.AddSingleton<IBackupStore>(Backups).AddSingleton<IBackupFolders>(Folder).AddSingleton<BackupVault>();
        Services.AddScoped<BackupService>().AddScoped<BackupTargetService>().AddScoped<BackupImport>();
        Services.AddScoped<AdoptionService>();
        Services.AddSingleton<BackupFiles>().AddSingleton<NeededFiles>().AddScoped<PackageRemoval>();
        Services.AddSingleton(new PanelIdentity(Guid.NewGuid(), "panel-1"));
        Services.AddScoped<BuildService>().AddScoped<PackageSourceService>();
        Services.AddScoped<PreflightService>().AddScoped<HostFixService>().AddScoped<ClusterService>().AddScoped<DeploymentService>();
        Services
            .AddScoped<QueueingService>()
            .AddScoped<ClusterChangeService>()
            .AddScoped<ClusterResolver>()
            .AddScoped<UpgradeService>()
            .AddScoped<DiagnosisService>()
            .AddScoped<WhatIfService>()
            .AddScoped<VolumeService>()
            .AddScoped<HostLeftovers>()
            .AddSingleton<MemberReader>()
            .AddScoped<HostsHealthService>()
            .AddSingleton<ShownNamesReader>()
            .AddSingleton<EditWatch>()
            .AddSingleton<CertificateReader>()
            .AddScoped<ClusterCertificateService>()
            .AddSingleton(CertificateLimits.Default);
        Services.AddSingleton<ClusterViews>().AddSingleton(new WorkScope()).AddSingleton<ClusterWatch>().AddLogging();
        Services.AddSingleton<HostContacts>().AddTransient<NodeConnections>();
        Services.AddSingleton<IHealthHistoryStore>(History).AddScoped<HealthHistoryService>();
        Services.AddSingleton<DeploymentFeed>().AddSingleton<SharedReadings>().AddSingleton(new Core.Pki.RsaKeys());
        Services
            .AddSingleton<IKubeconfigStore>(new FakeKubeconfigStore())
            .AddSingleton<IGrantStore>(Grants)
            .AddSingleton<IClusterRights>(Reader);
        Services
            .AddSingleton<IAccountStore>(Accounts)
            .AddScoped<AccountService>()
            .AddScoped<GrantService>()
            .AddScoped<AdminKubeconfigService>();
        Services.AddScoped<KubeconfigBindings>().AddScoped<PersonalKubeconfigService>();
        Services.AddSingleton<IApplyStore, NoApplies>().AddScoped<FileComparer>().AddScoped<FilePlanner>();
        Services.AddScoped<ClusterFileService>().AddScoped<ApplyService>();
        Authorization = AddAuthorization();
        Authorization.SetAuthorized("maria").SetRoles(nameof(Role.Administrator));
    }

    protected FakeAccountStore Accounts { get; } = new();

    protected FakeGrantStore Grants { get; } = new();

    /// <summary>The claims in maria's cookie, which determine the buttons on pages.</summary>
    protected BunitAuthorizationContext Authorization { get; }

    /// <summary>maria, an administrator unless the test says otherwise.</summary>
    protected FakeAccess Access { get; } = new(name: "maria");

    protected FakeTab Tab { get; } = new();

    protected FakeTimeProvider Time { get; }

    protected FakeHostStore Hosts { get; } = new();

    protected FakeCredentialStore Credentials { get; } = new();

    protected FakePackageStore Packages { get; } = new();

    protected MemoryBuilds Builds { get; } = new();

    protected MemoryIncoming Incoming { get; } = new();

    protected FakeClusterStore Clusters { get; } = new();

    protected FakeDeploymentStore Deployments { get; }

    protected FakeBackupStore Backups { get; } = new();

    protected MemoryFolder Folder { get; } = new();

    protected FakeHealthHistory History { get; } = new();

    protected SampleSessions Sessions { get; }

    protected FakeClusterApi Reader { get; }

    protected static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    /// <summary>The background monitoring of clusters, which starts now.</summary>
    protected Task WatchAsync() => Services.GetRequiredService<ClusterWatch>().StartAsync(Token);

    /// <summary>The place where dialogs appear.</summary>
    protected IRenderedComponent<MudDialogProvider> RenderDialogs()
    {
        Render<MudPopoverProvider>();
        return Render<MudDialogProvider>();
    }

    /// <summary>Advances the clock until the condition holds, or fails with what is missing.</summary>
    protected async Task UntilAsync(Action isSo)
    {
        var deadline = System.Diagnostics.Stopwatch.StartNew();
        while (true)
        {
            try
            {
                isSo();
                return;
            }
            catch (Exception) when (deadline.Elapsed < TimeSpan.FromMinutes(1))
            {
                Time.Advance(TimeSpan.FromMilliseconds(100));
                await Task.Yield();
            }
        }
    }

    /// <summary>Three hosts that are suitable as masters, and two as workers.</summary>
    protected async Task<IReadOnlyList<Host>> AddUsableHostsAsync()
    {
        var credential = await AddCredentialAsync();
        List<Host> hosts =
        [
            .. Enumerable.Range(1, 3).Select(i => Samples.Usable($"master{i}", $"10.0.0.{10 + i}", credential.Id)),
            .. Enumerable.Range(1, 2).Select(i => Samples.Usable($"worker{i}", $"10.0.0.{20 + i}", credential.Id)),
        ];
        await Hosts.AddAsync(hosts, Samples.Seeded, Token);
        return hosts;
    }

    protected async Task<Credential> AddCredentialAsync()
    {
        var credential = new Credential
        {
            Name = "root key",
            User = "root",
            Kind = CredentialKind.PrivateKey,
        };
        await Credentials.AddAsync(credential, new CredentialSecrets { PrivateKey = "secret" }, Samples.Seeded, Token);
        return credential;
    }

    /// <summary>A cluster of the usable hosts with its queued deployment.</summary>
    protected async Task<(Cluster Cluster, Deployment Deployment, Plan Plan)> AddDeploymentAsync(bool isSimulator = false)
    {
        var hosts = await AddUsableHostsAsync();
        var package = Samples.Package(isSimulator);
        await Packages.AddAsync(package, Samples.Seeded, Token);
        var request = new ClusterRequest
        {
            Name = "demo",
            PackageId = package.Id,
            MasterHostIds = [.. hosts.Take(3).Select(h => h.Id)],
            WorkerHostIds = [.. hosts.Skip(3).Select(h => h.Id)],
        };
        var service = Services.GetRequiredService<DeploymentService>();
        var preview = await service.PreviewAsync(request, Token);
        var deployment = await service.StartAsync(request, preview.Hash, null, Token);
        return ((await Clusters.FindAsync(request.ClusterId, Token))!, deployment, preview.Plan);
    }

    /// <summary>A cluster of the usable hosts after its deployment.</summary>
    protected async Task<Cluster> AddReadyClusterAsync()
    {
        var (cluster, deployment, _) = await AddDeploymentAsync();
        Deployments.Set(deployment.Id, DeploymentStatus.Succeeded);
        cluster.Status = ClusterStatus.Ready;
        return cluster;
    }

    /// <summary>Clicks on the page's own thread. Otherwise a refresh between finding and clicking removes the handler.</summary>
    protected static Task ClickAsync<T>(IRenderedComponent<T> page, string text)
        where T : IComponent => page.InvokeAsync(() => Button(page, text).ClickAsync(new()));

    /// <summary>The button with this text.</summary>
    protected static AngleSharp.Dom.IElement Button<T>(IRenderedComponent<T> page, string text)
        where T : IComponent => page.FindAll("button, a.mud-button-root").Single(b => b.TextContent.Trim() == text);

    /// <summary>The field with this label.</summary>
    protected static AngleSharp.Dom.IElement Field<T>(IRenderedComponent<T> page, string label)
        where T : IComponent
    {
        var found = page.FindAll("label[for]")
            .Single(l => l.TextContent.Replace(" (optional)", "", StringComparison.Ordinal).Trim() == label);
        return page.Find($"#{found.GetAttribute("for")}");
    }
}
