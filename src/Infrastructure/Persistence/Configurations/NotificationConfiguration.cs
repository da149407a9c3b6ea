using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

internal sealed class NotificationConfiguration
    : IEntityTypeConfiguration<ChannelRow>,
        IEntityTypeConfiguration<Delivery>,
        IEntityTypeConfiguration<AlarmRow>
{
    public void Configure(EntityTypeBuilder<ChannelRow> builder)
    {
        builder.Property(r => r.Id).ValueGeneratedNever();
        builder.Property(r => r.Channel).HasConversion<JsonColumn<NotificationChannel>, JsonColumnComparer<NotificationChannel>>();
        builder.HasIndex(r => r.Name).IsUnique();
    }

    // No foreign key: a channel that is deleted at the wrong moment must not fail the transaction that ends a deployment.
    public void Configure(EntityTypeBuilder<Delivery> builder)
    {
        builder.HasKey(d => d.Number);
        builder.Property(d => d.Notification).HasConversion<JsonColumn<Notification>, JsonColumnComparer<Notification>>();
        builder.Property(d => d.Problem).HasConversion<JsonColumn<Message>, JsonColumnComparer<Message>>();
        builder.HasIndex(d => new { d.ChannelId, d.Status });
    }

    public void Configure(EntityTypeBuilder<AlarmRow> builder)
    {
        builder.HasKey(r => r.ClusterId);
        builder.HasOne<Cluster>().WithMany().HasForeignKey(r => r.ClusterId).OnDelete(DeleteBehavior.Cascade);
    }
}
