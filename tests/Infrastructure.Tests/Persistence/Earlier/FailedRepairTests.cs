using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using static ClusterPanel.Infrastructure.Tests.Persistence.EarlierDatabase;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>Starts with rows of commit 4534669: a change of labels has succeeded, and the repair of worker h2 has failed.</summary>
public abstract class FailedRepairTests(IDatabases databases) : IAsyncLifetime
{
    private static readonly Guid Blue = new("bbbbbbbb-0000-4000-8000-000000000002");
    private static readonly Guid Ops = new("eeeeeeee-0000-4000-8000-000000000005");
    private TestSettings? _settings;
    private TestPanel? _panel;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private TestPanel Panel => _panel!;

    public async ValueTask InitializeAsync()
    {
        _settings = await databases.CreateEmptyAsync();
        await using (var earlier = new TestPanel(_settings.ToConfiguration()))
        {
            await using var db = earlier.OpenDatabase();
            await db.GetService<IMigrator>().MigrateAsync("HostLabelsAndBastions", Stop);
            await db.Database.OpenConnectionAsync(Stop);
            await using var command = db.Database.GetDbConnection().CreateCommand();
            command.CommandText = Read("4534669.rows");
            await command.ExecuteNonQueryAsync(Stop);
        }

        _panel = await TestPanel.StartAsync(_settings);
        var secret = Panel.Get<SecretProtector>().Protect(SecretKind.Credential, Ops, """{"Password":"secret"}""");
        await Panel.ExecuteAsync($"""INSERT INTO "CredentialSecrets" ("CredentialId", "Protected") VALUES ({Ops}, {secret})""");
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
    public async Task Start_RowsOf4534669_AreReadWhole()
    {
        var spec = (await Panel.Clusters.FindAsync(Blue, Stop))!.Spec;
        var manifest = Assert.Single(await Panel.Packages.ListAsync(Stop)).Manifest;
        var host = (await Panel.Hosts.ListAsync(Stop))[0];
        var deployments = await Panel.Deployments.ListAsync(Blue, 10, Stop);
        var failed = await FailedAttemptAsync(deployments[0].Id);

        Assert.Equal((true, true), (spec.IsSimulator, manifest.IsSimulator));
        Assert.Equal([DeploymentStatus.Failed, DeploymentStatus.Succeeded], deployments.Select(d => d.Status));
        await Panel.AssertKeptAsync($"""SELECT "Spec" AS "Value" FROM "Clusters" """, Json(spec));
        await Panel.AssertKeptAsync($"""SELECT "Manifest" AS "Value" FROM "Packages" """, Json(manifest));
        await Panel.AssertKeptAsync($"""SELECT "Facts" AS "Value" FROM "Hosts" WHERE "Id" = {host.Id}""", Json(host.Facts));
        await Panel.AssertKeptAsync($"""SELECT "Failure" AS "Value" FROM "Attempts" WHERE "Id" = {failed.Id}""", Json(failed.Failure));
        foreach (var id in deployments.Select(d => d.Id))
        {
            var plan = await Panel.Deployments.ReadPlanAsync(id, Stop);
            Assert.Equal((0, true), (plan.Format, plan.Spec.IsSimulator));
            await Panel.AssertKeptAsync($"""SELECT "Json" AS "Value" FROM "Plans" WHERE "DeploymentId" = {id}""", plan.ToJson());
        }
    }

    [Fact]
    public async Task ReadPlan_Of4534669_HasTheHashThatWasApproved()
    {
        const string AddedAtTheStart = """ "acceptedWarnings":["Little memory"],"start":{"needsApproval":true},"stages": """;
        await Panel.ExecuteAsync($"""UPDATE "Plans" SET "Json" = replace("Json", '"stages":', {AddedAtTheStart})""");

        var plan = await Panel.Deployments.ReadPlanAsync((await Panel.Deployments.FindCurrentAsync(Blue, Stop))!.Id, Stop);

        Assert.True(plan.Start!.NeedsApproval);
        Assert.Equal("18f2ffb272f94cf4489d984b006a7fb361685406a7e9e2ec288e855c632a2bd5", plan.Hash());
    }

    [Fact]
    public async Task RunAsync_ResumedRepair_SucceedsWithTheApprovedCommands()
    {
        var id = (await Panel.Deployments.FindCurrentAsync(Blue, Stop))!.Id;
        var plan = await Panel.Deployments.ReadPlanAsync(id, Stop);
        var approved = plan
            .Stages.SkipWhile(s => s.Key != "register-node")
            .SelectMany(s => s.Hosts[0].Commands, (s, c) => (Key: $"{s.Key}/{c.Key}", Command: c))
            .ToList();
        var ran = new List<string>();
        var sessions = new FakeSessions { Respond = (_, command, _) => Task.FromResult(FakeSessions.Ok(Answer(command))) };
        var retry = DeploymentRequest.Retry(await FailedAttemptAsync(id), "olga", Sample.Noon);

        await Panel.Deployments.RequeueAsync(id, [retry], TestPanel.Seeded, Stop);
        await Panel.RunNextAsync(sessions);

        var deployment = (await Panel.Deployments.FindAsync(id, Stop))!;
        Assert.Equal(DeploymentStatus.Succeeded, deployment.Status);
        Assert.Equal("New pods were not tested: the cluster has no pod network yet.", deployment.Reason?.English);
        Assert.Contains("register-node/restart-kubelet", ran);
        // In place of the check of the socket's annotation, which the step got later.
        Assert.Equal([":"], ran.Except(approved.Select(a => a.Key)));

        string Answer(HostCommand command)
        {
            ran.Add(
                approved
                    .Find(a => a.Command.Sentence == command.Summary && command.Script.Contains(a.Command.Script, StringComparison.Ordinal))
                    .Key
                    ?? command.Script
            );
            return ran[^1] switch
            {
                "register-node/node" when ran.Contains("register-node/restart-kubelet") => "node/h2",
                "kubelet-certificate/served" => "right",
                // The owner has not installed the pod network yet. The Lease is renewed all the time.
                "verify-node/node" => $"False {ran.Count}",
                "verify-node/own-network" or "verify-node/record" => "missing",
                _ => "",
            };
        }
    }

    private async Task<Attempt> FailedAttemptAsync(Guid id) =>
        (await Panel.Deployments.ListAttemptsAsync(id, Stop)).Single(a => a.Status == StepStatus.Failed);
}
