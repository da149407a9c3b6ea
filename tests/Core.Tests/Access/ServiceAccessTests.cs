using System.Reflection;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Tests.Access;

/// <summary>Every method for people and programs first checks the caller's role. This table lists them all.</summary>
public sealed class ServiceAccessTests
{
    // "Service.Method" and its minimum role.
    private static readonly Dictionary<string, Role> Table = new()
    {
        ["AccountService.ListAsync"] = Role.Administrator,
        ["AccountService.AddAsync"] = Role.Administrator,
        ["AccountService.ChangeAsync"] = Role.Administrator,
        ["AccountService.SetPasswordAsync"] = Role.Administrator,
        ["AccountService.SignOutEverywhereAsync"] = Role.Viewer,
        ["AccountService.DeleteAsync"] = Role.Administrator,
        ["TokenService.ListAsync"] = Role.Viewer,
        ["TokenService.CreateAsync"] = Role.Viewer,
        ["TokenService.SetManagesAccountsAsync"] = Role.Viewer,
        ["TokenService.RevokeAsync"] = Role.Viewer,
        ["AuditService.ReadAsync"] = Role.Administrator,
        ["HostService.ListAsync"] = Role.Viewer,
        ["HostService.FindAsync"] = Role.Viewer,
        ["HostService.AddAsync"] = Role.Operator,
        ["HostService.ChangeAsync"] = Role.Operator,
        ["HostService.LabelAsync"] = Role.Operator,
        ["HostService.DeleteAsync"] = Role.Operator,
        ["HostService.ReadKeyAsync"] = Role.Operator,
        ["HostService.TrustAsync"] = Role.Operator,
        ["HostService.ApproveKnownAsync"] = Role.Operator,
        ["HostService.ProbeAsync"] = Role.Operator,
        ["HostScanService.ScanAsync"] = Role.Operator,
        ["CredentialService.ListAsync"] = Role.Viewer,
        ["CredentialService.AddAsync"] = Role.Operator,
        ["CredentialService.UpdateAsync"] = Role.Operator,
        ["CredentialService.DeleteAsync"] = Role.Operator,
        ["PublicKeyService.FindAsync"] = Role.Operator,
        ["PublicKeyService.InstallAsync"] = Role.Operator,
        ["PackageService.ListAsync"] = Role.Viewer,
        ["PackageService.FindAsync"] = Role.Viewer,
        ["PackageService.FindAtAsync"] = Role.Operator,
        ["PackageService.RegisterAsync"] = Role.Operator,
        ["PackageService.SetHostAddressAsync"] = Role.Operator,
        ["PackageRemoval.FindDependentsAsync"] = Role.Operator,
        ["PackageRemoval.RemoveAsync"] = Role.Operator,
        ["IncomingPackageService.ListAsync"] = Role.Viewer,
        ["IncomingPackageService.BeginUploadAsync"] = Role.Operator,
        ["IncomingPackageService.FetchAsync"] = Role.Operator,
        ["IncomingPackageService.ResumeAsync"] = Role.Operator,
        ["IncomingPackageService.AppendAsync"] = Role.Operator,
        ["IncomingPackageService.FinishAsync"] = Role.Operator,
        ["IncomingPackageService.DeleteAsync"] = Role.Operator,
        ["ImageService.ListAsync"] = Role.Viewer,
        ["ImageService.FinishAsync"] = Role.Operator,
        ["PackageService.ForDownloadAsync"] = Role.Operator,
        ["BuildService.ListAsync"] = Role.Viewer,
        ["BuildService.GetAsync"] = Role.Viewer,
        ["BuildService.UsualArchitectureAsync"] = Role.Viewer,
        ["BuildService.StartAsync"] = Role.Operator,
        ["BuildService.RetryAsync"] = Role.Operator,
        ["BuildService.DeleteAsync"] = Role.Operator,
        ["PackageSourceService.ReadAsync"] = Role.Operator,
        ["PackageSourceService.SaveAsync"] = Role.Administrator,
        ["PackageSourceService.TestAsync"] = Role.Administrator,
        ["PackageSourceService.LookedUpAsync"] = Role.Operator,
        ["PackageSourceService.LookUpAsync"] = Role.Operator,
        ["ChannelService.ListAsync"] = Role.Operator,
        ["ChannelService.GetAsync"] = Role.Operator,
        ["ChannelService.ListDeliveriesAsync"] = Role.Operator,
        ["ChannelService.TestAsync"] = Role.Operator,
        ["ChannelService.AddAsync"] = Role.Administrator,
        ["ChannelService.ChangeAsync"] = Role.Administrator,
        ["ChannelService.DeleteAsync"] = Role.Administrator,
        ["MuteService.FindAsync"] = Role.Viewer,
        ["MuteService.MuteAsync"] = Role.Operator,
        ["MuteService.UnmuteAsync"] = Role.Operator,
        ["HostFixService.FixAsync"] = Role.Operator,
        ["HostFixService.UndoAsync"] = Role.Operator,
        ["PreflightService.RunAsync"] = Role.Operator,
        ["PreflightService.CheckAgainAsync"] = Role.Operator,
        ["ClusterService.ListAsync"] = Role.Viewer,
        ["ClusterService.FindAsync"] = Role.Viewer,
        ["ClusterService.ViewAsync"] = Role.Viewer,
        ["ClusterService.FirstViewAsync"] = Role.Viewer,
        ["ClusterCertificateService.ReadAsync"] = Role.Viewer,
        ["ClusterService.FindLastChangeAsync"] = Role.Viewer,
        ["ClusterService.FindLastTestAsync"] = Role.Viewer,
        ["ClusterService.SetDailyTestAsync"] = Role.Operator,
        ["ClusterService.GiveUpHostAsync"] = Role.Operator,
        ["ClusterService.CordonAsync"] = Role.Operator,
        ["ClusterService.ReadLabelsAsync"] = Role.Viewer,
        ["ClusterService.UncordonAsync"] = Role.Operator,
        ["AdminKubeconfigService.DownloadAsync"] = Role.Administrator,
        ["AdminKubeconfigService.DescribeAsync"] = Role.Administrator,
        ["GrantService.ListAsync"] = Role.Viewer,
        ["GrantService.SaveAsync"] = Role.Administrator,
        ["GrantService.DeleteAsync"] = Role.Administrator,
        ["AdminKubeconfigService.ForgetAsync"] = Role.Administrator,
        ["PersonalKubeconfigService.ListAsync"] = Role.Viewer,
        ["PersonalKubeconfigService.IssueAsync"] = Role.Viewer,
        ["PersonalKubeconfigService.RevokeAsync"] = Role.Viewer,
        ["BackupService.DescribeRecoveryKeyAsync"] = Role.Viewer,
        ["BackupService.TestRecoveryKeyAsync"] = Role.Administrator,
        ["ClusterService.DeleteAsync"] = Role.Operator,
        ["HealthHistoryService.ReadAsync"] = Role.Viewer,
        ["HealthHistoryService.ReadHealthAsync"] = Role.Viewer,
        ["DeploymentService.ListAsync"] = Role.Viewer,
        ["DeploymentService.FindAsync"] = Role.Viewer,
        ["DeploymentService.ReadPlanAsync"] = Role.Viewer,
        ["DeploymentService.ListAttemptsAsync"] = Role.Viewer,
        ["DeploymentService.ListRequestsAsync"] = Role.Viewer,
        ["DeploymentService.ReadLogAsync"] = Role.Viewer,
        ["DeploymentService.PreviewAsync"] = Role.Operator,
        ["DeploymentService.StartAsync"] = Role.Operator,
        ["DeploymentService.RetryAsync"] = Role.Operator,
        ["DeploymentService.SkipAsync"] = Role.Operator,
        ["DeploymentService.TakeOverAsync"] = Role.Administrator,
        ["DeploymentService.ApproveAsync"] = Role.Operator,
        ["DeploymentService.StartNowAsync"] = Role.Operator,
        ["DeploymentService.CancelAsync"] = Role.Operator,
        ["DeploymentService.StopAsync"] = Role.Operator,
        ["ClusterChangeService.WhyUnreachableAsync"] = Role.Operator,
        ["ClusterChangeService.PackagesWithAddOnsAsync"] = Role.Operator,
        ["ClusterChangeService.PackageAsync"] = Role.Operator,
        ["ClusterChangeService.BackUpAsync"] = Role.Operator,
        ["ClusterChangeService.PreviewAsync"] = Role.Operator,
        ["ClusterChangeService.StartAsync"] = Role.Operator,
        ["WhatIfService.ReadPlacementAsync"] = Role.Viewer,
        ["VolumeService.MeasureAsync"] = Role.Viewer,
        ["WhatIfService.ReadLossAsync"] = Role.Viewer,
        ["DiagnosisService.ReadUsageAsync"] = Role.Viewer,
        ["DiagnosisService.ReadConditionsAsync"] = Role.Viewer,
        ["DiagnosisService.ReadPodsAsync"] = Role.Viewer,
        ["DiagnosisService.ReadWarningsAsync"] = Role.Viewer,
        ["DiagnosisService.ReadFailingPodsAsync"] = Role.Viewer,
        ["DiagnosisService.ReadNodeLogAsync"] = Role.Operator,
        ["DiagnosisService.ReadPodLogAsync"] = Role.Operator,
        ["UpgradeService.TargetsAsync"] = Role.Operator,
        ["UpgradeService.WayAsync"] = Role.Operator,
        ["UpgradeService.PartsAsync"] = Role.Operator,
        ["UpgradeService.SameVersionAsync"] = Role.Operator,
        ["UpgradeService.MissingAsync"] = Role.Operator,
        ["UpgradeService.CheckAsync"] = Role.Operator,
        ["PanelNodeService.FindAsync"] = Role.Operator,
        ["BackupService.ShowRecoveryKeyAsync"] = Role.Administrator,
        ["BackupService.ConfirmRecoveryKeyAsync"] = Role.Administrator,
        ["BackupService.CreateRecoveryKeyAsync"] = Role.Administrator,
        ["BackupService.ListAsync"] = Role.Viewer,
        ["BackupService.ListStatesAsync"] = Role.Viewer,
        ["BackupService.DownloadAsync"] = Role.Administrator,
        ["BackupService.DeleteAsync"] = Role.Administrator,
        ["BackupService.CheckAsync"] = Role.Administrator,
        ["BackupService.GetScheduleAsync"] = Role.Viewer,
        ["BackupService.SaveScheduleAsync"] = Role.Operator,
        ["BackupTargetService.ListAsync"] = Role.Viewer,
        ["BackupTargetService.AddAsync"] = Role.Administrator,
        ["BackupTargetService.ChangeAsync"] = Role.Administrator,
        ["BackupTargetService.FindDependentsAsync"] = Role.Administrator,
        ["BackupTargetService.DeleteAsync"] = Role.Administrator,
        ["BackupTargetService.TestAsync"] = Role.Operator,
        ["BackupTargetService.ReadHostKeyAsync"] = Role.Administrator,
        ["AdoptionService.ReadAsync"] = Role.Administrator,
        ["AdoptionService.AddHostsAsync"] = Role.Administrator,
        ["AdoptionService.AdoptAsync"] = Role.Administrator,
        ["BackupImport.UploadAsync"] = Role.Administrator,
        ["BackupImport.ImportAsync"] = Role.Administrator,
        ["ClusterFileService.ExportAsync"] = Role.Viewer,
        ["ClusterFileService.CompareAsync"] = Role.Viewer,
        ["ClusterFileService.WriteDraftAsync"] = Role.Operator,
        ["ClusterFileService.ReadDraftAsync"] = Role.Operator,
        ["ClusterFileService.AddHostsAsync"] = Role.Operator,
        ["ApplyService.ListOpenAsync"] = Role.Viewer,
        ["ApplyService.GetAsync"] = Role.Viewer,
        ["ApplyService.OpenRequestAsync"] = Role.Operator,
        ["ApplyService.PreviewAsync"] = Role.Operator,
        ["ApplyService.StartAsync"] = Role.Operator,
        ["ApplyService.CancelAsync"] = Role.Operator,
        ["HostLeftovers.ListAsync"] = Role.Operator,
    };

    // Nobody calls these: the panel does this work by itself.
    private static readonly string[] OwnWork = ["PackageService.RegisterSettingAsync"];

    public static TheoryData<string> Methods => [.. Services().SelectMany(Public).Select(Name).Except(OwnWork)];

    [Fact]
    public void Table_OfAllMethods_IsComplete() =>
        Assert.Equal(
            Table.Keys.Concat(OwnWork).Order(StringComparer.Ordinal),
            Services().SelectMany(Public).Select(Name).Order(StringComparer.Ordinal)
        );

    [Theory]
    [MemberData(nameof(Methods))]
    public async Task Method_Called_ChecksItsRoleFirst(string name)
    {
        var type = Services().Single(t => name.StartsWith(t.Name + ".", StringComparison.Ordinal));
        var method = Public(type).Single(m => Name(m) == name);

        // Everything that it would use before the check is null.
        var constructor = type.GetConstructors().Single();
        var service = constructor.Invoke([
            .. constructor.GetParameters().Select(p => p.ParameterType == typeof(IAccess) ? new Asking() : null),
        ]);
        var arguments = method
            .GetParameters()
            .Select(p => p.ParameterType.IsValueType ? Activator.CreateInstance(p.ParameterType) : null)
            .ToArray();

        var asked = await Assert.ThrowsAsync<AskedException>(() =>
            (Task)method.Invoke(service, BindingFlags.DoNotWrapExceptions, null, arguments, null)!
        );

        Assert.Equal(Table[name], asked.Role);
    }

    private static IEnumerable<Type> Services() =>
        typeof(IAccess)
            .Assembly.GetTypes()
            .Where(t => t.GetConstructors().Any(c => c.GetParameters().Any(p => p.ParameterType == typeof(IAccess))));

    private static IEnumerable<MethodInfo> Public(Type type) =>
        type.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly);

    private static string Name(MethodInfo method) => $"{method.DeclaringType!.Name}.{method.Name}";

    private sealed class AskedException(Role role) : Exception
    {
        public Role Role => role;
    }

    private sealed class Asking : IAccess
    {
        public Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken) => throw new AskedException(role);

        public Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken) =>
            throw new InvalidOperationException("The role comes first.");
    }
}
