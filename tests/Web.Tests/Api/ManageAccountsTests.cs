using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Api;

public sealed class ManageAccountsTests
{
    private const string Password = "correct horse battery";

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task TokenOfSetup_AllSixOperations_Work()
    {
        await using var host = new PanelHost();
        using var http = host.NewClient();
        using var client = new ApiClient(http);
        var setup = await client.PostAsync(
            "/setup",
            new
            {
                code = await host.SetupCodeAsync(Stop),
                userName = "maria",
                password = Password,
            }
        );
        http.DefaultRequestHeaders.Authorization = new("Bearer", setup.Body.GetProperty("token").GetString());

        Assert.Equal(
            201,
            (
                await client.PostAsync(
                    "/accounts",
                    new
                    {
                        userName = "igor",
                        password = Password,
                        role = "Viewer",
                    }
                )
            ).Status
        );
        var igor = await FirstPathAsync(client, "/accounts");
        Assert.Equal(204, (await client.SendAsync(HttpMethod.Put, igor, new { role = "Operator", blocked = true })).Status);
        var changed = await FirstAsync(client, "/accounts");
        Assert.Equal(("Operator", true), (changed.GetProperty("role").GetString(), changed.GetProperty("blocked").GetBoolean()));
        Assert.Equal(204, (await client.PostAsync($"{igor}/sign-out-everywhere", null)).Status);
        Assert.Equal(204, (await client.SendAsync(HttpMethod.Delete, igor)).Status);

        // The token outlives the password of its owner, who is now the only account.
        var maria = await FirstPathAsync(client, "/accounts");
        Assert.Equal(204, (await client.PostAsync($"{maria}/password", new { password = "another long password" })).Status);
        Assert.Equal(409, (await client.SendAsync(HttpMethod.Delete, maria)).Status);
        Assert.True((await FirstAsync(client, "/tokens")).GetProperty("managesAccounts").GetBoolean());
        Assert.Equal(204, (await client.SendAsync(HttpMethod.Delete, await FirstPathAsync(client, "/tokens"))).Status);
        Assert.Equal(401, (await client.GetAsync("/tokens")).Status);
    }

    [Theory]
    [InlineData(Role.Administrator, 409)]
    [InlineData(Role.Operator, 403)]
    public async Task Permission_GrantedAndRemoved_CountsAtOnceWithinTheRole(Role role, int deletion)
    {
        await using var host = new PanelHost();
        using var client = await ApiClient.OfAsync(host, role);
        var tokens = host.Services.GetRequiredService<ITokenStore>();
        var token = Assert.Single(await tokens.ListAsync(null, Stop));
        var signOut = $"/accounts/{token.UserId}/sign-out-everywhere";
        Task SetAsync(bool allowed) => tokens.SetManagesAccountsAsync(token.Id, allowed, Actor.Panel.Did("test.seed", "the test"), Stop);

        await SetAsync(true);
        Assert.Equal(deletion, (await client.SendAsync(HttpMethod.Delete, "/accounts/nobody")).Status);
        await SetAsync(false);
        Assert.Equal(403, (await client.PostAsync(signOut, null)).Status);
        await SetAsync(true);
        Assert.Equal(204, (await client.PostAsync(signOut, null)).Status);
        Assert.Empty(await tokens.ListAsync(null, Stop));
    }

    private static async Task<JsonElement> FirstAsync(ApiClient client, string list) =>
        (await client.GetAsync(list)).Body.GetProperty("items")[0];

    private static async Task<string> FirstPathAsync(ApiClient client, string list) =>
        $"{list}/{(await FirstAsync(client, list)).GetProperty("id")}";
}
