using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>Channels, their deliveries, and the mutes of clusters. Secrets are write-only.</summary>
internal static class NotificationsApi
{
    private const string Channels = "/notifications/channels";
    private const int MaxDeliveries = 500;

    public static void Map(RouteGroupBuilder api)
    {
        var administrator = new NeedsRole(Role.Administrator);
        var channels = api.MapGroup(Channels).WithTags("Notifications").WithMetadata(new NeedsRole(Role.Operator));
        channels.MapGet("", ListAsync).WithSummary("List channels, by name and without secrets");
        channels.MapPost("", AddAsync).WithMetadata(administrator).WithSummary("Add a channel");
        channels.MapGet("/{id:guid}", GetAsync).WithSummary("Get a channel without its secrets");
        channels.MapPut("/{id:guid}", ChangeAsync).WithMetadata(administrator).WithSummary("Replace a channel; omitted secrets stay");
        channels.MapDelete("/{id:guid}", DeleteAsync).WithMetadata(administrator).WithSummary("Delete a channel and its deliveries");
        channels.MapPost("/{id:guid}/test", TestAsync).WithSummary("Send a test; the response says whether it has arrived");
        channels.MapGet("/{id:guid}/deliveries", DeliveriesAsync).WithSummary("List the last 500 deliveries, newest first");

        var mute = api.MapGroup("/clusters/{id:guid}/mute").WithTags("Notifications");
        mute.MapGet("", FindMuteAsync).WithSummary("Get the end of a cluster's mute");
        mute.MapPut("", MuteAsync).WithSummary("Mute a cluster's notifications for a time");
        mute.MapDelete("", UnmuteAsync).WithSummary("End a cluster's mute");
    }

    private static async Task<Page<ChannelAnswer>> ListAsync(
        int? skip,
        int? take,
        ChannelService channels,
        CancellationToken cancellationToken
    ) => Page<ChannelAnswer>.Of(await channels.ListAsync(cancellationToken), skip, take, c => c.ToContract(null));

    private static async Task<ChannelAnswer> GetAsync(Guid id, ChannelService channels, CancellationToken cancellationToken) =>
        (await channels.GetAsync(id, cancellationToken)).ToContract(null);

    private static async Task<Created<ChannelAnswer>> AddAsync(
        ChannelBody body,
        ChannelService channels,
        CancellationToken cancellationToken
    )
    {
        var (added, secret) = await channels.AddAsync(Channel(body), Secrets(body), cancellationToken);
        return TypedResults.Created($"{ApiRoutes.Root}{Channels}/{added.Id}", added.ToContract(secret));
    }

    private static async Task<ChannelAnswer> ChangeAsync(
        Guid id,
        ChannelBody body,
        ChannelService channels,
        CancellationToken cancellationToken
    ) => (await channels.ChangeAsync(Channel(body) with { Id = id }, Secrets(body), cancellationToken)).ToContract(null);

    private static async Task<NoContent> DeleteAsync(Guid id, ChannelService channels, CancellationToken cancellationToken)
    {
        await channels.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<DeliveryAnswer> TestAsync(Guid id, ChannelService channels, CancellationToken cancellationToken) =>
        (await channels.TestAsync(id, cancellationToken)).ToContract();

    private static async Task<Page<DeliveryAnswer>> DeliveriesAsync(
        Guid id,
        int? skip,
        int? take,
        ChannelService channels,
        CancellationToken cancellationToken
    )
    {
        var channel = await channels.GetAsync(id, cancellationToken);
        var last = await channels.ListDeliveriesAsync(channel.Id, MaxDeliveries, cancellationToken);
        return Page<DeliveryAnswer>.Of(last, skip, take, ContractMapping.ToContract);
    }

    private static async Task<MuteAnswer> FindMuteAsync(
        Guid id,
        ClusterService clusters,
        MuteService mutes,
        CancellationToken cancellationToken
    ) =>
        await clusters.FindAsync(id, cancellationToken) is null
            ? throw new NotFoundException(ApiMessages.ClusterNotFound)
            : new(await mutes.FindAsync(id, cancellationToken));

    private static async Task<MuteAnswer> MuteAsync(Guid id, MuteBody body, MuteService mutes, CancellationToken cancellationToken) =>
        new(await mutes.MuteAsync(id, body.Minutes ?? 0, cancellationToken));

    private static async Task<NoContent> UnmuteAsync(Guid id, MuteService mutes, CancellationToken cancellationToken)
    {
        await mutes.UnmuteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static NotificationChannel Channel(ChannelBody body)
    {
        var kind = body.Kind
            ?? throw new InvalidInputException("kind", ApiMessages.ChannelKindMissing(Enum.GetNames<Contracts.ChannelKind>()));
        return new(body.Name ?? "", kind.ToCore())
        {
            Mail = body.Mail is { } mail ? Settings(mail) : null,
            Events = body.Events is null ? null : [.. BuildBody.Texts(body.Events).Distinct()],
            Clusters = body.Clusters?.Distinct().ToList(),
            Authorities = body.Authorities ?? "",
            PanelUrl = body.PanelUrl ?? "",
            Language = body.Language ?? "en",
        };
    }

    private static MailSettings Settings(MailBody mail) =>
        new(
            mail.Host ?? "",
            mail.Port,
            (mail.Security ?? Contracts.MailSecurity.StartTls).ToCore(),
            mail.User ?? "",
            mail.From ?? "",
            BuildBody.Texts(mail.To)
        );

    private static ChannelSecrets Secrets(ChannelBody body) => new(body.Url, body.Secret, body.Mail?.Password);
}
