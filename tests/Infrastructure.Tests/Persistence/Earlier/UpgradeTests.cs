using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.DependencyInjection;
using static ClusterPanel.Infrastructure.Tests.Persistence.EarlierDatabase;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>
/// Starts with the database of an earlier version. Its tables and rows are files in the folder <c>Earlier</c>. Its panel was stopped while
/// it verified the new cluster blue, with master h1 and worker h4.
/// </summary>
/// <param name="databases">Creates the database.</param>
/// <param name="tables">The file with the tables.</param>
/// <param name="through4534669">True if that release has migrated the database in the meantime.</param>
public abstract class UpgradeTests(IDatabases databases, string tables, bool through4534669 = false) : IAsyncLifetime
{
    private const string Olga = "3f0c1f5e-5f0b-4d0e-9a3e-0c3f6f5c1a01";
    private const string AuthenticatorKey = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";
    private static readonly Guid Master = new("00000000-0000-4000-8000-000000000001");
    private static readonly Guid Worker = new("00000000-0000-4000-8000-000000000004");
    private static readonly Guid Blue = new("bbbbbbbb-0000-4000-8000-000000000002");
    private static readonly Guid Creation = new("cccccccc-0000-4000-8000-000000000003");
    private static readonly Guid Ops = new("eeeeeeee-0000-4000-8000-000000000005");
    private TestSettings? _settings;
    private TestPanel? _panel;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private TestPanel Panel => _panel!;

    public async ValueTask InitializeAsync()
    {
        _settings = await databases.CreateEmptyAsync();
        await WriteAsync(_settings, await EncryptAsync(_settings));
        _panel = await TestPanel.StartAsync(_settings);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (_panel is not null)
        {
            await _panel.DisposeAsync();
        }

        if (_settings is not null)
        {
            await databases.DropAsync(_settings);
        }
    }

    [Fact]
    public async Task Start_EarlierDatabase_LetsAdministratorsTokensManageAccountsOnlyIfTheyCould()
    {
        var store = Panel.Get<ITokenStore>();
        var tokens = await store.ListAsync(null, Stop);
        Assert.Equal([("accounts", !through4534669), ("pipeline", !through4534669)], tokens.Select(t => (t.Name, t.ManagesAccounts)));

        // The list omits the token of the former administrator, whose account is blocked.
        Assert.False((await store.FindAsync(new string('1', 64), Stop))!.ManagesAccounts);

        await store.SetManagesAccountsAsync(tokens[0].Id, false, TestPanel.Seeded, Stop);
        await using var restarted = await TestPanel.StartAsync(_settings!);
        Assert.False((await restarted.Get<ITokenStore>().ListAsync(null, Stop))[0].ManagesAccounts);
    }

    [Fact]
    public async Task Start_EarlierDatabase_KeepsAccountsAndTheirAuditLog()
    {
        Assert.Equal(new Guid("aaaaaaaa-0000-4000-8000-000000000001"), Panel.Get<PanelId>().Value);
        Assert.Equal(
            [("igor", Role.Operator, true, false), ("olga", Role.Administrator, false, true)],
            (await Panel.Get<IAccountStore>().ListAsync(Stop)).Select(a => (a.Name, a.Role, a.Blocked, a.TwoFactor))
        );
        using (var scope = Panel.CreateScope())
        {
            var users = scope.ServiceProvider.GetRequiredService<UserManager<AppUser>>();
            var olga = (await users.FindByNameAsync("olga"))!;
            Assert.True(await users.CheckPasswordAsync(olga, "correct horse battery"));
            Assert.Equal(AuthenticatorKey, await users.GetAuthenticatorKeyAsync(olga));
            Assert.Equal("igor", (await users.FindByLoginAsync("https://id.example.org", "4711"))?.UserName);
        }

        var token = (await Panel.Get<ITokenStore>().FindAsync(TokenService.HashOf("cpt_example"), Stop))!;
        Assert.Equal(("pipeline", Olga, Role.Operator), (token.Name, token.UserId, token.Role));
        Assert.Equal(
            ["cluster.create", "access.denied", "token.create", "account.add"],
            (await Panel.Get<IAuditStore>().ReadAsync(new AuditQuery(10), Stop)).Select(e => e.Action)
        );
        var repeated = (await Panel.Get<IRepeatedRequests>().BeginAsync(Olga, "create-blue", "its hash", Stop))!;
        Assert.Equal(("its hash", 201, "its response"), (repeated.RequestHash, repeated.Status, Encoding.UTF8.GetString(repeated.Body)));
    }

    [Fact]
    public async Task Start_EarlierDatabase_KeepsSecretsOfHostsAndClusters()
    {
        var (credential, secrets) = await Panel.Credentials.OpenAsync(Ops, Stop);

        Assert.Equal(
            ("ops", CredentialKind.Password, true, "10.0.0.11, 10.0.0.14, 10.0.0.19:2222"),
            (credential.Name, credential.Kind, credential.HasSudoPassword, credential.Scope?.Text)
        );
        Assert.Equal(("secret", "sudo"), (secrets.Password, secrets.SudoPassword));
        Assert.Equal(Sample.Kubeconfig, await Panel.Clusters.OpenKubeconfigAsync(Blue, Stop));
        Assert.Equal("h1 as it was"u8.ToArray(), await Panel.Clusters.OpenHostRecordAsync(Blue, Master, new string('1', 32), Stop));
        Assert.Equal("h4 as it was"u8.ToArray(), await Panel.Clusters.OpenHostRecordAsync(Blue, Worker, new string('4', 32), Stop));
    }

    [Fact]
    public async Task Start_EarlierDatabase_KeepsHostsAndPackages()
    {
        var hosts = await Panel.Hosts.ListAsync(Stop);

        Assert.Equal(
            [("h1", "10.0.0.11", ""), ("h4", "10.0.0.14", ""), ("h9", "10.0.0.19:2222", "h9 does not answer at 10.0.0.19:2222.")],
            hosts.Select(h => (h.Name, h.Endpoint, h.LastError ?? ""))
        );
        foreach (var host in hosts.Take(2))
        {
            await Panel.AssertKeptAsync($"""SELECT "Facts" AS "Value" FROM "Hosts" WHERE "Id" = {host.Id}""", Json(host.Facts));
            await Panel.AssertKeptAsync($"""SELECT "TrustedKey" AS "Value" FROM "Hosts" WHERE "Id" = {host.Id}""", Json(host.TrustedKey));
        }

        var package = Assert.Single(await Panel.Packages.ListAsync(Stop));
        Assert.Equal(("kube1.20.2-amd64.tar.gz", 262_144_000L), (package.FileName, package.Size));
        await Panel.AssertKeptAsync($"""SELECT "Manifest" AS "Value" FROM "Packages" """, Json(package.Manifest));
    }

    [Fact]
    public async Task Start_EarlierDatabase_KeepsClustersAndDeployments()
    {
        var cluster = (await Panel.Clusters.FindAsync(Blue, Stop))!;
        var deployment = (await Panel.Deployments.FindAsync(Creation, Stop))!;
        var attempts = await Panel.Deployments.ListAttemptsAsync(Creation, Stop);
        var failed = attempts.Single(a => a.Status == StepStatus.Failed);

        Assert.Equal(("blue", ClusterStatus.Creating), (cluster.Name, cluster.Status));
        Assert.Equal(
            (DeploymentKind.CreateCluster, DeploymentStatus.Running, "olga"),
            (deployment.Kind, deployment.Status, deployment.CreatedBy)
        );
        Assert.Equal(27, attempts.Count);
        await Panel.AssertKeptAsync($"""SELECT "Spec" AS "Value" FROM "Clusters" """, Json(cluster.Spec));
        await Panel.AssertKeptAsync($"""SELECT "Json" AS "Value" FROM "Plans" """, (await PlanAsync()).ToJson());
        await Panel.AssertKeptAsync($"""SELECT "Failure" AS "Value" FROM "Attempts" WHERE "Id" = {failed.Id}""", Json(failed.Failure));
        var request = Assert.Single(await Panel.Deployments.ListRequestsAsync(Creation, Stop));
        Assert.Equal((RequestKind.Retry, Worker, "join-worker", 1), (request.Kind, request.HostId, request.Stage, request.Attempt));
        Assert.Equal(
            [(1, LineSource.Panel), (2, LineSource.Output), (3, LineSource.Error)],
            (await Panel.Log.ReadAsync(Creation, new LogQuery(0, 10), Stop)).Select(l => ((int)l.Sequence, l.Stream))
        );
        const string Unit = "clusterpanel-cccccccc0000-kubeadm-init-h1-1-init";
        Assert.Equal(new StreamOffsets(Unit, 4096, 0), await Panel.Log.ReadOffsetsAsync(Creation, Unit, Stop));
    }

    // Steps must also run with stored plans. A command that a step gets later needs a placeholder in EarlierCommands.
    [Fact]
    public async Task Commands_OfAnEarlierPlan_AreAllThatTheStepsNeed()
    {
        var plan = EarlierPlans.Catalog.Runnable(await PlanAsync());
        var input = new PlanInput(Blue, plan.Spec, await Panel.Packages.FindAsync(plan.Spec.PackageId, Stop));

        // Earlier plans send the whole package, which today only those with a URL do. Its download is optional.
        input.Package.HostAddress = "https://files.example";

        var missing = plan
            .Stages.SelectMany(s => s.Hosts, (stage, host) => (stage.Step, Host: host))
            .SelectMany(w =>
                AllSteps
                    .Catalog.Find(w.Step)
                    .Commands(input, w.Host.Member)
                    .Where(c => !w.Host.Commands.Any(stored => stored.Key == c.Key && stored.Kind == c.Kind))
                    .Select(c => $"{w.Step}/{c.Key}")
            );

        // Without the trial pod, the host asks the DNS, as it did then.
        Assert.Empty(missing.Except(["send-package/fetch", "verify-node/trial-pod", "verify-node/policy"]));
    }

    [Fact]
    public async Task RunAsync_DeploymentOfAnEarlierDatabase_ContinuesToItsEnd()
    {
        var commands = (await PlanAsync()).Stages[^1].Hosts.Single().Commands;
        var member = """{"ID":171,"name":"h1","peerURLs":["https://10.0.0.11:2380"],"clientURLs":["https://10.0.0.11:2379"]}""";
        var health = """{"endpoint":"https://10.0.0.11:2379","health":true,"took":"9.1ms"}""";
        var answers = new Dictionary<string, string>
        {
            ["api-ready"] = "",
            ["nodes"] = "h1 h4",
            ["members"] = $"{{\"members\":[{member}]}}\n\nhealth\n[{health}]\n",
        };
        var sessions = new FakeSessions
        {
            Respond = (_, command, _) => Task.FromResult(FakeSessions.Ok(answers[commands.Single(c => c.Script == command.Script).Key])),
        };
        await Panel.ExpireLeasesAsync();

        var lease = await Panel.RunNextAsync(sessions);

        var deployment = (await Panel.Deployments.FindAsync(Creation, Stop))!;
        Assert.Equal((4, DeploymentStatus.Succeeded, null), (lease.Token, deployment.Status, deployment.Reason?.English));
        Assert.Equal(commands.Select(c => c.Script), sessions.Ran.Select(r => r.Command.Script));
        Assert.Equal(ClusterStatus.Ready, (await Panel.Clusters.FindAsync(Blue, Stop))!.Status);
    }

    private Task<Plan> PlanAsync() => Panel.Deployments.ReadPlanAsync(Creation, Stop);

    // The parameters of the rows. Another database provides its key ring, because secrets were encrypted before the upgrade.
    private async Task<Dictionary<string, object>> EncryptAsync(TestSettings earlier)
    {
        var other = await databases.CreateStartedAsync();
        try
        {
            File.Copy(other.MasterKeyFile, earlier.MasterKeyFile, overwrite: true);
            await using var panel = await TestPanel.StartAsync(other);
            await using var db = panel.OpenDatabase();
            var key = await db.DataProtectionKeys.SingleAsync(Stop);
            var settings = await db.Settings.ToDictionaryAsync(s => s.Key, s => s.Value, Stop);
            var protector = panel.Get<SecretProtector>();
            return new()
            {
                ["@key_name"] = key.FriendlyName!,
                ["@key_xml"] = key.Xml!,
                ["@canary_master_key"] = settings["canary-master-key"],
                ["@canary_key_ring"] = settings["canary-key-ring"],
                ["@credential"] = protector.Protect(
                    SecretKind.Credential,
                    Ops,
                    """{"Password":"secret","PrivateKey":null,"Passphrase":null,"SudoPassword":"sudo"}"""
                ),
                ["@kubeconfig"] = protector.Protect(SecretKind.Kubeconfig, Blue, Sample.Kubeconfig.Text("apiserver.cluster.local", 6443)),
                ["@record_h1"] = protector.Protect(SecretKind.HostRecord, Master, Convert.ToBase64String("h1 as it was"u8)),
                ["@record_h4"] = protector.Protect(SecretKind.HostRecord, Worker, Convert.ToBase64String("h4 as it was"u8)),
                ["@authenticator_key"] = Convert.ToBase64String(
                    protector.Protect(SecretKind.SecondFactor, Guid.Parse(Olga), AuthenticatorKey)
                ),
                ["@request_hash"] = Convert.ToBase64String(protector.Protect(SecretKind.Answer, Guid.Empty, "its hash")),
                ["@response_body"] = protector.Protect(SecretKind.Answer, Guid.Empty, Convert.ToBase64String("its response"u8)),

                // Requests are stored for a day.
                ["@now"] = UtcMicroseconds.Of(TimeProvider.System.GetUtcNow()),
            };
        }
        finally
        {
            await databases.DropAsync(other);
        }
    }

    private async Task WriteAsync(TestSettings settings, Dictionary<string, object> parameters)
    {
        await using var panel = new TestPanel(settings.ToConfiguration());
        await using var db = panel.OpenDatabase();
        await db.Database.OpenConnectionAsync(Stop);
        await using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText = Read($"8791b25.{tables}") + Read("8791b25.rows");
        foreach (var (name, value) in parameters)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, value);
            command.Parameters.Add(parameter);
        }

        await command.ExecuteNonQueryAsync(Stop);
        if (through4534669)
        {
            await db.GetService<IMigrator>().MigrateAsync("HostLabelsAndBastions", Stop);
        }
    }
}
